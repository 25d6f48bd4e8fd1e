// Word lists that keep medical terms from being mistaken for people or towns: diseases, signs, scores and drugs that are also personal
// names, and the nouns that follow such names. The lists are hand-written and were extended from observed false positives.

/** Splits a whitespace-separated text into a set of words. */
export const wordSet = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/u));

/** Nouns that mark a preceding capitalised name as a term: "Wilson disease", "Glasgow score", "Marburg virus", "Foley catheter". */
export const termNouns = wordSet(`
disease diseases syndrome syndromes sign signs test tests score scores scale index classification criteria grade stage
staging phenomenon palsy chorea anemia anaemia lymphoma lymphomas sarcoma tumor tumour cell cells body bodies disorder
dystrophy ataxia atrophy procedure operation technique method methods repair fracture catheter tube drain clamp retractor virus
fever infection encephalitis bacillus triad tetrad law reflex reaction response maneuver manoeuvre position node nodes
ganglion duct gland loop ring space space's canal tract nerve nucleus area fibers fibres lines line nodules nodule spots
spot contracture deformity disability esophagus oesophagus ulcer hernia thyroiditis arteritis nephritis glomerulonephritis
purpura granulomatosis keratosis leukoencephalopathy neuropathy myopathy encephalopathy epilepsy seizures dementia
osteodystrophy stain staining agar culture medium assay blot questionnaire inventory interview depression anxiety
coma model models equation formula ratio coefficient correction curve curves plot analysis estimator method's hazards
regression distribution study trial cohort registry hospital foundation institute association society center centre college
university school program programme initiative collaboration network group consortium filter stent valve shunt graft
prosthesis implant needle pump monitor mask apparatus respiration respirations breathing pulse murmur gallop bruit
rhythm block abscess cyst cysts tumors tumours granuloma gangrene angina paralysis osteotomy arthroplasty fundoplication
vaccine toxin antigen antibody receptor protein gene factor type mutation complex anomaly malformation sequence
association's phenotype jaundice hyperplasia carcinoma melanoma adenoma nevus naevus glioma ophthalmopathy orbitopathy
thyrotoxicosis goiter goitre crisis dyskinesia tremor jerks exercises therapy diet regimen protocol blade forceps knife
krankheit syndrom zeichen erkrankung morbus klassifikation lähmung thyreoiditis ring katheter score-wert
maladie syndrome signe échelle classification score scores 病 综合征 征 症 评分 测试 氏
`);

export const eponyms = wordSet(`
parkinson parkinsons alzheimer alzheimers crohn crohns addison addisons bell bells hodgkin hodgkins graves hashimoto cushing
huntington huntingtons down downs turner klinefelter marfan ehlers danlos wilson wilsons paget pagets raynaud sjogren sjögren
behcet behçet kawasaki takayasu wegener churg strauss guillain barré barre tourette asperger rett angelman prader willi
fabry gaucher pompe niemann pick tay sachs krabbe hurler hunter sanfilippo morquio sly leigh kearns sayre leber friedreich
charcot marie tooth duchenne becker lambert eaton wernicke korsakoff creutzfeldt jakob lewy babinski romberg kernig
brudzinski murphy mcburney rovsing chvostek trousseau homans phalen tinel lachman apgar glasgow bishop child pugh ranson
gleason breslow clark virchow horner bernard holmes adie argyll robertson arnold chiari dandy walker pott potts dupuytren
peyronie baker colles smith galeazzi monteggia bankart hill jones lisfranc osgood schlatter legg calve calvé perthes
scheuermann kohler freiberg osler rendu weber janeway roth libman ebstein fallot eisenmenger wolff white brugada romano ward
lown ganong mobitz stokes adams kussmaul cheyne biot barrett mallory weiss zollinger ellison meckel hirschsprung caroli
gilbert crigler najjar dubin rotor budd whipple peutz jeghers gardner lynch cowden cronkhite wilms conn bartter gitelman
liddle fanconi alport goodpasture henoch schonlein schönlein buerger berger kimmelstiel bowen kaposi merkel sezary sézary
reed sternberg burkitt ewing langerhans rosai dorfman castleman waldenstrom waldenström auer howell jolly heinz pelger huet
virchow's still felty reiter lyme epstein barr coxsackie norwalk hansen chagas weil pasteur gram ziehl neelsen giemsa wright
papanicolaou coombs wassermann mantoux schick dick rinne schirmer snellen ishihara amsler goldmann holter swan ganz foley
hickman broviac port groshong tenckhoff kaplan meier cox fisher student mann whitney wilcoxon kruskal wallis pearson spearman
bland altman cronbach likert beck hamilton young montgomery asberg åsberg barthel karnofsky zubrod norton braden waterlow
fitzpatrick tanner ballard dubowitz denver bayley wechsler stroop trendelenburg valsalva heimlich leopold epley dix hallpike
sims fowler lloyd davies billroth roux nissen heller hartmann halsted bassini lichtenstein whipple's kasai fontan norwood
mustard senning blalock taussig ross bentall maze cabrol jatene kocher pfannenstiel mcdonald shirodkar burch leydig sertoli
kupffer purkinje schwann ranvier nissl golgi betz broca brodmann sylvius rolando willis monro luschka magendie vater oddi
wirsung santorini treitz langer malpighi henle bowman peyer lieberkuhn brunner cooper bartholin skene montgomery's douglas
morison morgagni petit hesselbach scarpa hunter's gerdy tillaux chassaignac sudeck volkmann boerhaave plummer vinson zenker
schatzki menetrier ménétrier menière meniere ménière bright bornholm milroy meige gorlin stickler treacher collins crouzon apert pfeiffer
noonan williams digeorge alagille usher waardenburg pendred jervell lange nielsen wolfram refsum zellweger canavan alexander
pelizaeus merzbacher menkes lesch nyhan hartnup tangier hermansky pudlak chediak higashi wiskott aldrich bruton kostmann
shwachman diamond blackfan evans bence bloom werner rothmund cockayne gottron heberden bouchard haversian basedow
kahler bechterew scheuer wolf tolosa hunt ramsay stevens johnson lyell ritter sweet mohs stewart treves darier hailey hailey's
netherton sturge klippel trenaunay von hippel lindau recklinghausen osler's rasmussen lennox gastaut dravet landau kleffner
todd jackson jacksonian unverricht lafora hallervorden spatz steele richardson olszewski shy drager binswanger balint
gerstmann kluver bucy klüver capgras cotard munchausen ganser stendhal couvade stockholm
forrest savary miller ashworth brunnstrom tinetti epworth mallampati cormack lehane alvarado killip framingham
carpentier debakey fontaine rutherford wagner leriche ratschow allen adson roos spurling neer hawkins yocum jobe speed
yergason o'brien watson finkelstein eichhoff froment wartenberg bunnell boxer bennett winterstein salter harris
gartland garden pauwels danis maisonneuve jefferson chance denis schober ott lasègue lasegue bragard mennell patrick
gaenslen gänslen thomas ober apley mcmurray steinmann payr thessaly thompson simmonds kellgren lawrence outerbridge
catterall herring graf ortolani barlow blount haglund morton köhler sever sinding larsen baastrup modic schmorl
pfirrmann meyerding cobb risser blumberg lanz cope dunphy carnett courvoisier grey cullen reynolds balthazar maddrey
blatchford rockall hinchey goligher parks wexner truelove witts wells caprini padua duke light sokolow lyon cornell
bazett fridericia frank starling austin flint steell corrigan quincke musset müller duroziez levine samuelsson
sgarbossa wellens kent mahaim tawara rorschach raven zung liebowitz vineland griffiths brazelton silverman sarnat
finnegan mcroberts woods zavanelli kristeller credé bracht naegele braxton hicks hegar chadwick spee angle jaeger
landolt lang titmus humphrey fuchs descemet schlemm nikolsky auspitz köbner koebner ferriman gallwey ludwig dennie
frenzel semont barany bárány brandt daroff unterberger centor mcisaac waldeyer killian reinke hoffmann trömner
chaddock oppenheim gordon mingazzini lhermitte uhthoff hoover gowers queckenstedt hoehn yahr hess fazekas scheltens
fahn rankin aschner westergren quick ivy kleihauer guthrie tamm horsfall masson perls councilman russell hasson verres
veress redon robinson jackson-pratt pratt penrose blake kehr shouldice rutkow stoppa toupet dor belsey traverso
longmire miles braun longo ferguson milligan morgan bascom limberg karydakis babcock mikulicz langenbeck farabeuf
hohmann kirschner küntscher ender denham ilizarov hardinge petersen moore judet henry boyd latarjet bristow weaver
dunn putti platt guedel magill macintosh tuohy sprotte whitacre bier seldinger aldrete cusco karman wertheim meigs
okabayashi pomeroy tiemann nelaton nélaton mercier couvelaire politano leadbetter anderson hynes bricker studer
bosniak nesbit fuhrman prehn moro galant babkin silver koplik bohn quervain riedel nelson sheehan kallmann caplan
sharp kienböck ledderhose yamaguchi jaccoud binet rai durie salmon moschcowitz widal felix ghon ranke jarisch
herxheimer curschmann leyden pancoast löfgren hamman fleischner katz lawton zarit reisberg folstein yesavage gilchrist
desault petrie pouteau goyrand horton charcot-marie-tooth verneuil vaquez biermer lapeyronie bouveret rendu-osler
osgood-schlatter crohn-krankheit ludloff codman nyhus gilbert-meulengracht meulengracht mendel clauberg silfverskiöld
trethowan klein watson-jones smith-petersen swan-ganz jackson-anfälle pringle mayo robson kasabach merritt bosworth
rockwood tossy allman weber-christian carnegie brooker gustilo tscherne schatzker vancouver dindo clavien accordino
mayo-robson oldfield goetz denonvilliers retzius myerson glabella asherman fitz-hugh curtis pearl stamey
burch-operation todaro koch bachmann thebesius chiari-malformation
kerley dawes redman carhart yunus bruce harrison cimino ballance ludington osterrieth tullio hennebert schwabach
jerger reissner eustachi politzer toynbee siegle griesinger bezold gradenigo citelli mouret caldwell draf lefort
guérin guerin jamieson kiesselbach woodruff forestier moure cottle glatzel mueller frey costen rivinus stensen stenon
wharton warthin sistrunk delphian brouillet estlander karapandzic burow millard tessier franceschetti goldenhar
moebius möbius holt oram brachmann seckel beckwith rubinstein taybi costello pallister magenis phelan mcdermid dieker
joubert madelung conradi hünermann ollier maffucci albers schönberg camurati engelmann hajdu cheney kniest strudwick
panner thiemann iselin preiser tachdjian delbet lauge regan morrey mason essex lopresti sanders böhler boehler ruedi
allgöwer pipkin letournel seinsheimer mayfield geissler wassel stener kanavel elson jahss boyes halstead hybinette
trillat neviaser cozen maudsley thomsen hueter dugas hertel drehmann faber stinchcombe kalamchi macewen tönnis toennis
wiberg lequesne hilgenreiner shenton crowe paprosky dorr gruen delee charnley pavlik pemberton dega insall salvati
caton deschamps blackburn dejour zohlen losee slocum noyes hoffa anserinus pellegrini stieda segond stoller noulis
cabot finochietto wasserman valleix hackett matles mulder lachmann lapidus kidner gissane tarsi waddell macnab
kirkaldy wiltse schizas castellvi bertolotti romanus mcgregor wackenheim goutallier hamada samilson prieto walch
sirveaux favard nerot ideberg jendrassik grasset schaefer stransky rossolimo léri westphal hirschberg bielschowsky
maddox gunn foville gubler wallenberg benedikt nothnagel parinaud dejerine roussy déjerine séquard sequard bickerstaff
sottas hirayama kugelberg welander werdnig vulpian landouzy dreifuss miyoshi steinert mcardle tarui cori forbes danon
panayiotopoulos doose ohtahara aicardi janz jeavons kojewnikow hachinski koedam braak trail luria benton tombaugh
buschke schwab tsui jankovic frenchay kurtzke barkhof hagen poiseuille devic marburg susac morvan isaacs graefe
stellwag dalrymple joffroy hertoghe billewicz bethesda lugol pertechnetat chaikoff geller somogyi mauriac zargar
hetzel correa oberhuber laurén borrmann siewert baveno todani mirizzi corlette strasberg csendes imrie ammann puestow
beger calot heister mascagni kiernan glisson cantlie couinaud bougard mcevedy lockwood amyand littre maydl spigelian
spiegel grynfeltt bochdalek rives dukes astler coller haggitt jass vogelstein goodsall hanley ripstein delorme
altemeier thiersch frykman orr loygue sarles lichtiger geboes riley rutgeerts robarts lémann hestia bova pesi
löwenberg mahorner ochsner linton bisgaard thurner cockett trénaunay servelle bollinger ishimaru kieffer yacoub tirone
ozaki björk shiley alfieri manouguian konno rastelli waterston damus kaye stansel nikaidoh lecompte forrester nohria
naughton balke ellestad romhilt wenckebach brockenbrough coumel ashman wachtel lenègre lenegre hodges osborn aslanger
takotsubo prinzmetal dressler ewart broadbent gallavardin landolfi rosenbach westermark palla felson bode kronig
krönig creola venturi hudson bilevel boussignac monaghan fujita horowitz kirby gattinoni ricard apache utstein
parkland brooke wallace browder baux cockcroft gault banff haas whitaker weiner goodwin gregoir grégoir ricketts
hautmann mitrofanoff monti mainz bosari bevan ombrédanne dartos snodgrass duckett koyanagi duplay lue yachia boari
marchetti krantz bonney partin damico roach briganti piskacek osiander goodell ladin spalding hillis zangemeister
pinard gaskin rubin kielland wrigley mclane malmström bandl løvset lövset mauriceau smellie lovset baudelocque duncan
ahlfeld küstner kustner strassmann hayman bakri belfort rusch misgav ladach maylard cherney nitabuch rokitansky küster
fothergill mccall amreich neugebauer piver querleu sampson krukenberg walthard schiller hinselmann swede nabothian
naboth bartholini nugent ison spiegelberg stein leventhal mccune albright petrussa farr lipsitz papile volpe levene
orchidometer bühler gesell vojta bobath affolter frostig ayres padovan greulich pyle whitehouse nash moe filatow
pastia forchheimer nagayama gianotti crosti nikolski nikolskij tzanck wickham leser trélat trelat muehrcke lovibond
schamroth glogau savin hurley sartorius spitz miescher jadassohn tièche tieche reverdin wolfe dufourmentel grocott
grünwald pappenheim leishman romanowsky prussian auramin löwenstein loewenstein hinton sabouraud macconkey thayer
bactec shorr gieson weigert ladewig goldner kongorot gallyas luxol betke donath landsteiner rosenthal owren leede huët
döhle hegglin soulier glanzmann catovsky deauville cheson schilling wintrobe argentinian faget mazzotti sabin feldman
romaña kerandel katayama calabar loeffler löffler castellani whitfield beighton brighton genter cush fautrel moll
calin steinbrocker dreiser roland oswestry bijsterveld vitali chisholm rodnan veldman yale bech rafaelsen bleuler
kretschmer leonhard fagerström fagerstrom himmelsbach szondi wartegg sceno snijders oomen goodenough medley downton
morse hendrich huhn stratify garber westmead canadian pfeffer lobo guralnik kondrup garrow nutric jobst raulerson
hemostat wendl carlens robertshaw mcintosh kuhn rees mapleson ambu laerdal frazier ganzouri bromage detsky steward
jost monaldi bülau buelau matthys pleurevac völcker overholt allis satinsky bakey luer lüer liston gigli lambotte
weitlaner gelpi schanz lottes hackethal métaizeau donati mcmillen connell lembert schmieden gambee czerny kessler
kirchmayr zechner tsuge krackow desmarres castroviejo barraquer elschnig troutman simcoe kelman baerveldt molteno
hyvärinen teller bagolini krimsky brückner bruckner schiötz schiøtz armaly seidel farnsworth munsell lanthony salzmann
bückler thygeson kayser fleischer sampaolesi herick spaeth scheie etest elsberg drance bjerrum stargardt eales vogt
harada posner schlossman rieger axenfeld marchesani lisch bitot trantas balkwill eichner fauchard quigley hein silness
löe ramfjord saxer mühlemann turesky cairo glickman hamp tarnow lindhe frankel fränkel bimler balters crozat hawley
herbst delaire hotz obwegeser wassmund wunderer partsch
`);

const drugs = wordSet(`
allegra yasmin yaz mirena melissa ella viviane jolivette errin camila nora heather apri aviane levora portia cesia alesse
seasonale junel loestrin tri ortho plan-b paxil celexa lexapro zoloft prozac effexor wellbutrin xanax valium ativan klonopin
ambien lunesta seroquel abilify risperdal zyprexa geodon haldol lamictal depakote tegretol dilantin keppra topamax neurontin
lyrica cymbalta lipitor crestor zocor plavix coumadin xarelto eliquis lasix norvasc diovan cozaar lisinopril metformin
glucophage januvia lantus humalog novolog byetta victoza ozempic synthroid armour cytomel premarin provera depo clomid
viagra cialis levitra propecia proscar flomax avodart advair ventolin spiriva singulair flonase nasonex claritin zyrtec
benadryl sudafed tylenol advil motrin aleve aspirin percocet vicodin norco oxycontin demerol dilaudid fentanyl suboxone
methadone enbrel humira remicade stelara prednisone medrol decadron plaquenil methotrexate arava imuran cellcept prograf
rituxan herceptin avastin gleevec tarceva xeloda taxol adriamycin cytoxan zofran reglan nexium prilosec protonix zantac
pepcid maalox colace miralax senna bactrim cipro levaquin zithromax augmentin keflex rocephin vancomycin flagyl diflucan
valtrex tamiflu truvada isentress botox restylane accutane retin-a ritalin adderall concerta strattera vyvanse chantix
antabuse fosamax boniva actonel evista forteo prolia chanel ibuprofen paracetamol novalgin ramipril torasemid marcumar
`);
const drugEnding =
  /(?:mab|nib|pril|olol|statin|azole|cillin|mycin|vir|sartan|dipine|gliptin|gliflozin|parin|triptan|caine|zepam|zolam|oxacin|cycline|thiazide|semide|tidine|prazole|setron|glutide|formin|platin|taxel|rubicin|dronate|profen|coxib|barbital|dol|phylline)$/u;

/**
 * Acronyms of examinations, operations, scores and diagnoses that the word lists mistake for names. Those that are also common names, such
 * as ROSE, are left out.
 */
const abbreviatedTerms = wordSet(`
EBUS TAPP TEPP TEP TAVI TAVR EVAR TEVAR EMR ESD EUS ERCP CPRE MRCP CPRM PAAF FNAC PCNL ESWL TURP TURB TURBT RTUP RTUV CABG PTCA PTCRA
STEMI NSTEMI SCACEST SCASEST HELLP TIPS RIRS LISL HIFU VATS RATS POEM PEG PEJ BAL LBA MIBG DEXA DXA SPECT BRAF KRAS NRAS EGFR
BODE PRISM CREST SLEDAI DAPSA NIHSS ASIA PASI DASI SOFA HEART PESI TIMI ASPECTS ORIF TLIF PLIF ALIF ACDF LASIK PRK DMEK DSAEK OCT
FAST FIT FOBT ASLO ANCA ANA HLA CPAP BIPAP ECMO NIV VNI CVVH CVVHD NASH MASLD SIBO ERAS ICSI FIV TESE LEEP LLETZ CTG RCTG STAN
GERD GORD ELISA MODY MELAS MERRF CADASIL CHARGE SIADH ARDS SIRS MRSA ESBL DRESS PANDAS MALT GIST MGUS AIDS SIDA SARS MERS TORCH
`);

export const isAbbreviatedTerm = (word: string): boolean => abbreviatedTerms.has(word);
export const isTermNoun = (word: string): boolean => termNouns.has(word);
export const isEponym = (word: string): boolean => eponyms.has(word);
export const isDrug = (word: string): boolean => drugs.has(word) || (word.length > 6 && drugEnding.test(word));
