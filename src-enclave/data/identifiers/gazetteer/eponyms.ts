// A hand-written list of medical eponyms in lower case: the names in signs, operations, instruments, diseases, stains and scales of all
// specialities. It is used by ./named-terms.ts. A single name counts as a term only if the surrounding words show that it is one.

/** Eponyms that join two or more names. They count as terms in any context. */
export const jointEponyms = `
van-gieson
aarskog-scott abol-enein addison-biermer adler-scheinker adrogué-madias amreich-richter amsler-krumeich andersen-tawil anderson-hynes
andresen-häupl argyll-robertson arias-stella asboe-hansen aschoff-tawara astler-coller axenfeld-rieger babinski-cestan babinski-froment
babinski-nageotte bankart-perthes barkhof-tintore barré-liéou barré-mingazzini bartomier-michelson bassini-kirschner batten-curschmann
battle-jalaguier bayley-pinneau bechterew-mendel beighton-horan bence-jones bentall-debono bernard-burow bernard-horner besnier-boeck
besnier-boeck-schaumann bigliani-morrison blalock-taussig-thomas bloch-sulzberger blom-singer bloom-richardson borden-shucart
bosworth-pott bourneville-pringle bragard-gowers brandt-daroff brescia-cimino brill-zinsser brodie-trendelenburg brown-adson bruce-hasford
brunet-lézine buck-gramcko burch-wartofsky cacchi-ricci caldwell-luc caldwell-moloy call-exner cary-blair caton-deschamps cattell-warren
cestan-chenais charcot-leyden child-pugh chopart-lisfranc cimino-brescia clavien-strasberg cockcroft-gault codman-hakim coffin-lowry
coffin-siris collet-sicard constant-murley corazza-villanacci cormack-yentis cotrel-dubousset crile-wood crowe-ranawat
cruveilhier-baumgarten culp-deweerd curschmann-steinert damus-kaye-stansel daniels-worthingham danis-weber daumas-duport dejerine-klumpke
dejerine-spiller dejour-walch dix-hallpike djian-annonier dubin-amelar duchenne-erb dukes-filatow dupuy-dutemps dupuytren-tubiana
durie-salmon döderlein-krönig dühring-brocq eden-hybinette edinger-westphal edlan-mejchar elston-ellis emery-dreifuss erb-duchenne
essex-lopresti exeter-howse exton-smith farnsworth-munsell fasanella-servat favre-racouchot finkelstein-seidlmayer foix-alajouanine
foix-cavany foix-chavany-marie fontana-masson fowler-stephens franceschetti-zwahlen fredet-ramstedt frykman-colles fugl-meyer gandy-gamna
gates-glidden gauderer-ponsky gerstmann-straussler gianturco-roubin gilbert-rutkow goldmann-favre gomori-grocott goodsall-salmon
gorlin-goltz gougerot-blum goutallier-fuchs gow-gates goyrand-smith gradenigo-lannois graves-basedow grbas-hirano gregoir-lich
grönblad-strandberg haag-streit hahn-steinthal hakim-codman hamman-rich hand-schüller-christian hanifin-rajka hannington-kiff
hannover-koos hardinge-bauer harris-benedict harvey-bradshaw hawkins-kennedy hay-ison heikel-parkkulainen heimann-bielschowsky
heineke-mikulicz heller-dor heller-schede henderson-hasselbalch hepp-couinaud hering-breuer hickman-broviac hinchey-wasvary hippel-lindau
hodapp-parrish hodgson-asopa hoffmann-tinel hoffmann-trömner hofmeister-finsterer horton-magath-brown hotz-celsus house-brackmann
howell-jolly howship-romberg hueston-venkataswami hunt-hess hunter-schreger hynes-anderson imanaga-whipple ingelman-sundberg
insall-salvati jaboulay-winkelmann jarisch-herxheimer jessner-kanof jones-quickert judet-letournel judkins-amplatz kala-azar
kalamchi-macewen kaltenborn-evjenth kaplan-meier keith-wagener keith-wagener-barker kellgren-lawrence kennedy-hawkins kernig-brudzinski
kikuchi-fujimoto killian-jamieson killip-kimball kirby-bauer kirchmayr-kessler kirchmayr-zechner kleihauer-betke kleinert-verdan
klippel-trenaunay kocher-langenbeck kocher-lorenz konno-rastan korsakow-wernicke krebs-ringer kuhnt-szymanowski kurzrok-miller
küster-hauser landouzy-dejerine lasegue-bragard lasègue-lazarevic lauge-hansen lekholm-zarb leriche-fontaine levine-edwards lewis-rorabeck
lhermitte-duclos lich-gregoir lichtman-kienböck lillehei-kaster linton-nachlas lowenstein-jensen luc-caldwell lund-browder lund-kennedy
lund-mackay luque-galveston luschka-magendie luxol-klüver löe-silness löwenstein-jensen lüscher-zwislocki magpi-duckett
manchester-fothergill marchiafava-micheli marie-strümpell marshall-marchetti marshall-marchetti-krantz masson-goldner mathes-nahai
mauriceau-levret mauriceau-smellie-veit may-grünwald mayer-rokitansky mayer-rokitansky-küster-hauser mcgill-melzack mcvay-lotheissen
mendel-bechterew michaelis-gutmann mikulicz-altemeier mikulicz-heineke millard-gubler miller-savary milligan-morgan mingazzini-barré
mirizzi-csendes misgav-ladach mobitz-wenckebach montgomery-asberg montgomery-åsberg morel-lavallee morel-lavallée morgagni-larrey
mounier-kuhn mucha-habermann mueller-hinton mustard-senning mustardé-stenström myers-briggs myerson-hardcastle müller-hinton neer-codman
nicolas-favre niikawa-kuroki nissen-rossetti nissl-alzheimer nothnagel-parinaud noulis-lachman nyhus-stoppa orr-loygue ortolani-barlow
paget-schrötter palmaz-schatz parkes-weber parks-bielschowsky partington-rochelle passy-muir paul-bunnell peiper-isbert pelger-huët
plaut-vincent politano-leadbetter ponsky-gauderer puestow-gillesby putti-platt queckenstedt-stookey quigley-hein quinton-scribner
randot-frisby raymond-cestan regan-morrey reichel-polya reis-bücklers rex-cantlie rey-osterrieth ridley-jopling riga-fede rinne-weber
ripstein-wells rives-stoppa rochester-carmalt rokitansky-aschoff rokitansky-küster rorschach-exner ross-konno rothmund-thomson
rumpel-leede rutkow-robbins saethre-chotzen sauve-kapandji savary-miller scarff-bloom-richardson schatzker-moore schiller-duval
schmidt-avellis schober-ott schroeder-essed schüller-christian semmes-weinstein semont-toupet sertoli-leydig servelle-martorell
shwachman-diamond siggaard-andersen silness-löe silverman-andersen silverman-anderson sims-huhner smead-jones smeloff-cutter
sneddon-wilkinson snodgrass-vanderwart sokal-hasford sokolow-lyon southwick-robinson stahl-kienböck stanford-binet
steele-richardson-olszewski stoppa-rives strümpell-bechterew stuart-prower swyer-james tamm-horsfall tanner-whitehouse taussig-bing
thayer-martin thiersch-duplay tiffeneau-pinelli tillaux-chaput traverso-longmire trillat-lachman troutman-barraquer truelove-witts
trömner-hoffmann tubiana-michon tucker-mclane turnbull-cutait tyrer-cuzick ullrich-turner vancouver-duncan vaquez-osler vater-pacini
vazirani-akinosi veit-smellie voges-proskauer vogt-koyanagi-harada waardenburg-shah wagner-konus walsh-kliegman walthard-nester
wantz-stoppa warthin-finkeldey waterhouse-friderichsen weber-dellon weber-ramstedt weber-rinne weibel-palade weil-felix wenckebach-mobitz
wertheim-meigs westphal-edinger westphal-strümpell williams-beuren winiwarter-buerger winquist-hansen wolf-hirschhorn wolff-chaikoff
woringer-kolopp wright-giemsa yale-brown ziehl-neelsen
`;

export const furtherEponyms = `
abbe abbey abbott abbé abernethy abrams achenbach ackers acosta acrysof acutrak adamkiewicz addenbrooke addis adelaide agatston ahmed
ainsworth aitken akin akiyama albert alcock alder aldridge allagille allgower allred amatruda ambrosio amiel amsterdam andersson andreasen
andrews angeles angell angus anitschkow anton apelt appiani appleby arabin arantius argyle arlet arlt armstrong arndt arne arnell arneth
arné aronchick arruga asia askanazy askin assmann atasoy athens atkins atlanta atzei aubert auerbach auvard avellino ayre backhaus bacon
badenoch bado baelz baer bailey bain baldwin balfour balo baloch balser baltimore baló bamberger bancroft bannayan banner bannwarth banti
barbagli barclay bardach bardet barkan barkley barnes barouk barratt barrera barron barry bartolozzi barton basex bassen bassi bateman
batista battle batts bauer baumann baxter bazin beatty beau beckmann bedford beever beevor begg behnke behr behring bekesy belghiti belin
bellamy bellocq benique benjamin bennhold bennie bentson benz berg bergego bergmann bergmeister bernageau bernardi bernese bernstein
berrettini berry bertani bhutani bianchi biedermann biedl biett bilsky binkhorst bionator birbeck bircher bird birleson birmingham birt
biswanger biuret bjork black blackburne blaivas blakemore blakesley blanchard blaschko blaskovics blauth bloch blom bloodgood blumer
blumgart boas bocca bocciardi bodian boeck boerema bogorad bogotá bogros bohler bolmström bolton bombay bonadonna bonanno bondy bonfils
bonica bonnet bonnevie bonwill bookwalter boppe borgeat borrel borst boston botalli botallo bouchacourt bouillaud bouin bourneville
bouvier bowers boyer boyle bracka bradford bradley brailsford braithwaite bramley brandes breisky breitner brenner bret bretschneider
breuss bristol brock brocq broden brodie brodsky brody brodén brom broome broselow brostrom broström browne brownell brugger bruhat brunn
brunnström bruns brunzel brushfield bryan bryant brügger buch buchinger bucholz budwig buess bumm burckett burdach burgdorfer burger
burgess burke burkhalter burnett burton buruli busacca busch buss butler buysse bálint bälz békésy bénique béniqué bürker cabrera cadasil
cairns cajal calgary calmette cambridge cameron camey camille camitz campbell camper canale cannieu cantor cantrell cantwell capener capra
capurro carabelli cardarelli carey carney carnoy carpenter carrel carrico carrion carrión carter cartwright carvajal carvallo casale
caspar casper cassirer castillo catherine cattell cawood ceap cecil cedell chamberlain chandler charlin charlson chauffard cheneau chester
chevallier chiba chicago chilaiditi childress cho choi chopart chrisman christensen chêneau ciaglia ciancia cincinnati civatte civinini
claassen claget clagett claoue claoué clarke claude claus clauss clayden clayton cleland cleveland clichy cloquet cloward clutton
clérambault coats cofield cogan cognard cohen cole collard collett collin collis columbia comby conners cook cooley cooney cooperberg
coopersmith cornier corsi corti costa cotswolds cotton cotugno cournand craig cramer crawford crichton crile cromwell crooke crutchfield
cruveilhier cruz cryer cubbin culp cummings cunningham curling cuschieri cutler cvek cybex cyriax cystofix cüppers d'alonzo d'amico
d'hoore dagradi dakin dalkon dalonzo dameshek damon daniel darrach darrow dartevelle daugirdas david davidson davis davydov deaver dees
degos deiters demeester deming denker dennis derbolowsky dercum desarda desmet devega devereux devergie deweerd dieffenbach dieterle
dieulafoy dildy dimeglio diméglio diogenes disse dixon dobhoff dobrava dodd doderlein dohlman dolder donald donaldson donders donovan
donway doppler dorello dormia dorn doty downe downes downey doyen doyle drapanas drummond dua duane dubbhoff dube dubois dubé ducrey duffy
dufour duhamel duhring duhrssen dukan dunbar dunlop duran durand durant durkan dutcher duval duverney dworak dwyer döderlein dührssen
eagle ebner eckardt eden edinburgh edinger edmondson edmonton effendi efron ehrlich eichenholtz einthoven ekbom elek elia elixhauser
elliot elliott ellman elmslie eloesser elvey ely engh enneking epker epping erb erben erdheim esbach eschmann esmarch esser essix esterman
eulenburg eustachio ewald exeter eysenck fahey fahr fairbank falk falope fantoni faraco fares farrar fasanella fauchet favre fechner fede
fehling feil feingold feldenkrais fenger fenton fergusson fernandez ferry fettweis feulgen ficat fick fiedler figge filadelfia filshie
finney finsterer fisch fischer fitz fitzgerald flack flatau flatt flechsig fletcher flexner flieringa foerster fogarty foker foldi fordyce
fort foucher fournier fox franseen fraumeni frazee frederick frederickson fredet fredrickson fregoli frei frejka freka frenkel freyer
friedewald friedman friedmann friedrich friedy frisby fritsch fritsche froelich frohlich frohse froin frova fruchaud fröhlich fuji fukuda
fulkerson furhman furlow furnas fyodorov földi förster gagey gail gaines galen galezowski gall galway gamna gamper garcin garcía garengeot
garg garth gartner gartsman gasser gelle gellhorn gellé genant geneva gennari gensini gent george georgeson ger gerber gerhardt gerota
gerson gertzbein ghent ghorab giacomini gibbon gibert gibson gierke gijón gilles gillet gilliam gillies gilula gimbernat giordano
giovannetti girard girdlestone gitter gittes glauber glenn godfrey goldberg goldberger goldman goldstein goldthwait goll gomez gonin goode
goodman gorder gorelick goseki gosnell gosset gottstein gougerot gould gracey graham grashey grawitz grayhack grayson graziani greenberg
greene greenfield gregory grice griffin griffith griggs grimelius grisel gritti grober grocco groenouw grover gruber grynfelt gräfenberg
gufoni gumprecht gunther gupta guthoff guttmann guyon gysi gömöri göttinger günther haab habermeyer hach hageman haig haight haigis hajek
hakki halasz halban hald haller hallermann hammacher hammond hampton han hancock hand hantaan hardy harjola harms harrington harter
hartert hartofilakidis hasford hasner hassab hassall hasund hauschild hautzinger havers haycock heald healey heaney hebra hedstrom
hedström heerfordt heermann hefner heijde heine helal hellström helweg hench hendra hendren heng herbert hering herk hernández hertwig
heschl heubner heywood hibbs higham highmore hippocrates hirsch hirschfeld hjortsjo hochmair hodapp hodge hodgson hoesch hoff hoffer
hofmeister hogg hohl hoigné hoke holladay hollenhorst holliday hollmén holtzman hoorn hopkins hori horn hornblower horne horovitz horvath
hoskin hounsfield houssay houston howarth howship hryntschak hugh hughes hughston huguier hulka humby hume hummelsheim hunsuck hurd
huschke hutchinson hutchison hämatoxylin höcker hürthle iglesias ilfeld iliff ilisarow ilizarow imanaga imhäuser imlach indiana inglis
inoue insler ionescu irving ishak isshiki ito ivanissevich izbicki jacobi jacobson jacquemier jaffe jager jamar jamshidi janda jannetta
jansen jarabak jaspers jelliffe jellinek jennett jensen jessner jewett joel johanson johnston jonosteril jordan joseph juchli judd jäger
kabat kaes kahn kahook kammerer kane kanner kantor kapandji karell karring kartagener kast katagiri kauffman kaufman kausch kawashima kay
kayat kazanjian keckstein keen kegel kehrer keith kell keller kelly kemp kempner kendall kendrick kerckring kerner kernohan keros kerr
kerrison keshan kestenbaum ketron khamis khodadoust khorana kidd kiener kiesler kilner kim kimura kinesio kinyoun kirk kirklin kitaoka
kiwi kjeldahl kjelland kjer klapp kleijn kleinert kleinsasser kleist kligler kligman kline knapp knaus knill knodell knosp knott kock
koeppe koffler koga kohn koivuranta kojevnikov koop korff korkhaus kornzweig korotkoff korotkow korsakow kosinski kossa kovacs kraepelin
krahn kramer kraske krasnov krause krenning kretz kreutzer kroener krohwinkel kromeyer kruger kruis krupin kubli kudo kugel kuglen kuhnt
kulenkampff kunkmann kupperman kutler kveim kwak kyasanur kyle körner labat labbe labbé labhardt ladd laennec laguerre lahey lahodny
laimer lambrinudi lancaster lancefield lancisi landry landsmeer langhans lansbury lansky lapides laron larson latzko lauenstein laugier
laurell lauren lavalle lavallee lavallée lazorthes laënnec leali lecestre lecène leddy leduc lee leeds lefevre lefèvre leiden leifson
leiter lej lejeune leksell lelièvre lemaire lemierre lemmel lempert lenarduzzi lenke lentulo lepore leri lermoyez lester letterer leveen
levin lewit lexer leyla lich lichtman lidén lieberkühn lieberman lille lincoln lindholm lindsay lippes lissauer lister littler littré
livaditis loder logan lombard lonner loomer looser lothrop louis lovett lowe lowenberg lowsley lubchenco luc ludin ludovici lugano lund
lundberg lundborg lunderquist luscher lutembacher lutheran luthy lyle lysholm maceira mackay macklin macleod macomber madlener magerl
magnus magnuson maier maitland majocchi makuuchi malassez malecot malgaigne malone manchester mancini mandard mandeville mannerfelt
manning manougian mansfield manske manson maquet marable marchac marcus marcy marg marion marjolin markowitz marmar marsh marshall
martegiani marti martorell marx mary maryland masaoka mathias mathieu mathoulin matsen matsuda matthews matti mattis mauthner maxwell
mayfield-wassel maynard mayr mazabraud mazzoni mcafee mccarthy mccash mcconnell mccoy mcgivney mcgoon mcguire mcindoe mcivor mckee
mckeever mckenzie mckeown mckusick mclain mclaughlin mcpherson mcvay meary medina mees meesmann meester meggitt mehne mehrkens meibom
meissner meleda melkersson mendelson menge menghini menk merchant merendino merle merocel merrill mertens messer messerklinger metzenbaum
meyers meyerson meynert mezieres miami michel michigan miethke mifflin mikaelsson milan milgram millin millon mills milne milwaukee
minkowski minnesota mirault mirels misch mitchell mitek mittendorf mixter moberg mogensen mohr moloney monakow moncrief mondini mondor
monson montignac montreal montréal montsouris moon mooren morales morand morel morise morisky morris moser moses moskowitz mosteller
mostofi mott motzer movat moyers muckard muenke muhammad muller mulligan munch mundy munro murray museux mustarde mustardé myer méary
mézières münchhausen nabothi nachlas naegeli naffziger nagler nance naruke nasmyth nataf naugle negri nehb neisser neligan neubauer
neville newcastle newington newman ney nezelof nicks nilsson nipah nirschl notaras nottingham novak nuck nunery nunley nurick nuss nyman
o'leary o'neil oberst obraztsova odom ogden ogilvie ogston oguchi okuda oliver olsen ombredanne ommaya omnicup omnitract onen onodi
opalski oppenheimer orandi orbegozo ord orem oreopoulos ormond ornish orringer orthofix osamu osborne oslo ota otis ottawa ouchterlony
oxford pacchioni pacini packer padgett palmer palomo pandy paneth panje paparella pappenheimer paquin pardee paris parker parry partington
patau patel patil patlak patte patterson paulson pautrier pavy payne pean pederson peel peeso pell pena penfield penn peplau pepper
percheron percival pereira pereyra perfetti perimount perkin perkins pernio perry peters petri peustow pezzer peña pfeifer phemister
phocas piedallu pierce pierre pillsbury pindborg pinkus piper pirani pitt pittsburgh placido plaut plutchik podsiadlo poirier poland
poncet ponchon ponseti pont popovich poppelreuter portland portmann posselt postel potain potter poupart pourcelot pourfour poznanski
pozzi praagh praga praguer prechtl prentiss prenyl preserflo prevot pritikin provox prussak pudenz pulvertaft purdue purtscher puumala
pätau péan pütter qanadli quaba quackels quebec quenu quetelet queyrat quickert quicktrach quirke quénu raeder ragnell raj ramirez
rammstedt ramond rampley ramstedt randall randot raney ransley ransohoff rashkind raskin rass ratingen rautek ravitch ravussin raymond raz
recamier redivac reese refetoff regnauld rehbein rehn rehrmann reiber reichert reid reil reilly reimers reinhold reinken reitan remacle
remmele renshaw rentrop renzi replogle resorlu retzlaff reuter rey reye rhese rhodes rhoton ribbert richmond rickham ridley riegler riehl
riga rigler riker rintala riolan riordan rippstein risdon ritchie ritgen rittler rivalta rivas rivero robert roberts roche rochelle
rochester rochette rockey roenne roger rogers rolandi rolf rolland roma rome roper rosemont rosen rosenberg rosenbloom rosenmuller
rosenmüller rosenzweig rossetti rothberg rotter rotterdam rouviere rouvillois rouvière rowe roy ruffini rush rutledge rutter ryan ryle
ryles récamier rödel rönne rüsch sachse safi salem saling salus samter sano santulli sarin sarmiento sarteschi sataloff sauvé savva
scadding scanzoni scarff schamberg schauta scheffer scheimpflug scherback scherbak schiff schil schilder schindler schlesinger schlossmann
schmidt schneider schneiderian schnyder schocket scholl schopler schroetter schroth schroy schröder schuchardt schuknecht schulman
schultze schuster schwalbe schwartz schäfer segmüller seibert seiler sellers sellheim sellick selzer sempe sempé sengstaken senn seoul
servat sessler settegast shaatz shafer shaffer shaldon sharpey shaw shea sheard sheldon shelly shemaker shepard shepherd sherman shirley
shohl shone shrapnell shute shwartzman siebert siegrist simmons simon simpson sindbis sinskey sipple sippy sitkovskiy sitkowski siwe skoda
skoog sloan sluder smead smetana smythe sneddon snook snyder soave soehendra soemmering sohier sokal sones sonnenberg sophysa sorsby
souchard southwick spaso spencer spetzler spieghel spielberger spiessl spigel spiro spotorno sprengel stack staffieri stafne stagnara
staheli stahl stamm starr stax stecher steere stegner steinberg steindler steiner stenger stenson stenvers stierlin stilling stimson
stinchfield stirling stocker stoeckel storz strayer strickland strom struthers stryker strübing strümpell stulberg stupp sturmdorf stähli
sugita sugiura sunnybrook sutton suzor svensson swansea swanson swenson sydenham sydney sylvester syme symmans symonds szymanowski tabár
taillard tajima takahashi tanagho tapia tardieu tarlov tarnier tavel taylor teale teasdale tecnis tegner teichholz teichmann temtamy
tennison tenon tenzel terman terrien terry terson terumo tesio testut thal thiel thierry thiessen thoma thomasen thomazeau thomson thorn
thost tierney tietze tobias tofflemire tokuhashi toldt tomes tomita tompkins torg torkildsen tornwaldt toti touhy touton towne trabucco
tracoe tranquilli traube trautmann troisier trolard tröltsch tsai tschauner turco turcot tweed tygerberg tyrode tzanakis tübinger türk
uchida ugahary uhl ullmann ulmsten unna upledger upshaw urbach utrata utsunomiya uzzo vaizey vanderbilt vannas varady varol varolio veau
vecchietti veen vega veit velasco velpeau vereckei verhoeff vermelin vernet vernon verocay vertullo vester vidal vienna vieussens vigileo
villaret vincent vineberg vitek vodder voelcker vogel vohwinkel volhard voorhoeve voss vossius vostrel vulpius várady waaler wade wagener
wagstaffe wallstent wantz warden wardill warner warren warshaw warwick waterhouse waters wehbe wehrli weilby weir wellcome wender werlhof
wermer werther wescott wessely westcott westerhausen westley whitehead whitmore whitnall whooley widman widmer wiegand wieger wien wies
wigand wilbrand wilhelm wilkie wilkins willebrand willisii winckel winnie winslow winterbottom wintersteiner wisconsin witzel wong wood
woodbridge woodward wormian wrisberg wullstein wurm wölfler yacovino yamshidi yanagihara yanagisawa yankauer yasargil yaşargil yoon
zabramski zahn zaidemberg zancolli zander zanelli zazzo zeis zeiss zhang ziehen zielke zieve zika zimmer zimmerman zimmermann zingg zinn
zuckerkandl zuker zuma zweymueller zweymüller zöllner östberg
`;
