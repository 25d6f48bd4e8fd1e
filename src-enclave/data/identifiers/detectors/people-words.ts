// Lists of words that introduce a person's name in English, German, French and Spanish. All are in lower case.

const setOf = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/u).filter((word) => word !== ''));

/** Titles and forms of address. A capitalised word after one is a name, unless it is a medical term. */
export const titles = setOf(`
dr drs dra dre dres dresse mr mrs ms miss mx prof professor doctor sir dame rev reverend mme mlle melle monsieur madame mademoiselle docteur
professeur herr herrn frau hr fr pd priv-doz pr née nurse schwester pfleger kollege kollegin oberarzt oa sr sra srta señor señora don
doña smt shri sgt cpl capt lieutenant sergeant constable inspector coach pastor father pater frater abbé maître confrère consœur
hebamme oberschwester primar primaria lic licda dipl mag
`);

/** Abbreviated job titles, which count only when written in capitals: "PC Hodgkins", "IDE Corentin". */
export const posts = setOf(
  'pc dc ds di hca rn rgn rmn sho fy1 fy2 amhp ide as ash msp pfk mfa ota tcae ats dpcca ot pt slt np pa md do phd bsc bds',
);

/**
 * Words for relatives, friends and carers: "her son Tom", "die Tochter Heike", "sa compagne Edwige", "su nuera Macarena", "physio Ella",
 * "le bébé Léandre".
 */
export const relatives = setOf(`
son daughter wife husband partner mother mum mom mummy father dad daddy sister brother niece nephew grandson granddaughter grandmother
grandfather nan nana gran granny grandad grandpa grandma aunt auntie uncle cousin neighbour neighbor friend mate carer girlfriend
boyfriend fiancé fiancée stepson stepdaughter twin baby toddler teacher warden chaplain midwife physio interpreter colleague
tochter sohn ehefrau ehemann mutter vater schwester bruder enkel enkelin nichte neffe tante onkel cousin cousine nachbarin nachbar
freund freundin lebensgefährte lebensgefährtin lebenspartner lebenspartnerin partnerin verlobte schwager schwägerin schwiegertochter
schwiegersohn schwiegermutter oma opa mama papa baby zwilling betreuer betreuerin pflegerin krankenschwester lehrerin lehrer erzieherin
pfarrer pfarrerin physiotherapeutin physiotherapeut logopädin kollegin dolmetscherin
fille fils femme mari épouse époux mère père sœur frère nièce neveu tante oncle cousin cousine petite-fille petit-fils grand-mère mamie
papi papy mémé pépé maman papa voisine voisin compagne compagnon conjoint conjointe copain copine ami amie gendre belle-fille beau-fils
bébé infirmière infirmier aide-soignante sage-femme kiné orthophoniste maîtresse éducatrice interprète
hija hijo esposa esposo marido mujer madre padre hermana hermano sobrina sobrino nieta nieto vecina vecino cuñada cuñado novia novio nuera
yerno suegra suegro abuela abuelo yaya tía tío prima primo pareja bebé niña niño amiga amigo cuidadora cuidador
enfermera enfermero matrona fisioterapeuta maestra auxiliar compañera compañero
`);

/** Adjectives that introduce a child's given name: "der kleine Piet". */
export const smallOnes = setOf('little young kleine kleiner kleinen petit petite pequeña pequeño');

/** Greetings that are followed by a name: "Dear Hugh". */
export const greetings = setOf(
  'dear liebe lieber geehrte geehrter cher chère querida querido estimada estimado apreciada apreciado distinguida distinguido hola hallo hi bonjour',
);
