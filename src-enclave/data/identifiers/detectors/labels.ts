// Recognises the labels that say what kind of number follows, in English, French, German, Spanish and Chinese. Labels are matched backwards
// from a number, so a text without numbers costs nothing. All labels are listed in lower case.

import type { IdentifierClass } from '../identifier-class.ts';
import type { Subject } from '../subject.ts';

type LabelSet = {
  /** Labels that identify a number on their own. */
  readonly strong: readonly string[];
  /** Labels that identify a number only if "no.", "id", "#" or a colon follows them. */
  readonly weak?: readonly string[];
};

const split = (words: string): string[] => words.split(',').map((word) => word.trim());

const labelSets: Readonly<Partial<Record<IdentifierClass, LabelSet>>> = {
  'national-id': {
    strong: split(
      "ssn, social security, nhs, nino, national insurance, national id, passport, nir, sécurité sociale, securite sociale, sécu, steuer-id, steuerid, steuer-identifikationsnummer, identifikationsnummer, idnr, sozialversicherungsnummer, rentenversicherungsnummer, vsnr, rvnr, svnr, personalausweis, ausweisnummer, reisepass, passeport, carte d’identité, carte d'identité, ahv, ahv-nr, aadhaar, bsn, dni, nie, nif, rut, nuss, nass, naf, sv-nr, svn, curp, cédula, c.c, pasaporte, registre national, rn, personnummer, ppsn, pps, curp, c.i, s.s, nss, hcn, ramq, ohip, crn, emso, pesel, avs, niss, nas, 身份证, 身份证号, 身份证号码, 护照, 护照号",
    ),
    weak: split('cc, ss, ins, taxpayer, tax, identity card, id card, seguridad social, afiliación, national'),
  },
  'record-number': {
    strong: split(
      'mrn, mr#, ip no, uhid,  medical record, medical records, patient id, patientid, hospital number, chart number, accession, accession number, ipp, numéro de dossier, numero de dossier, n° de dossier, n° dossier, numéro patient, fallnummer, fall-nr, patientennummer, pat.-nr, pat-nr, patienten-id, patienten-nr, aufnahmenummer, nhc, hª, h.c, hc, sip, cipa, piz, pid, fid, historia clínica, historia, expediente, episodio, cip, nip, iep, specimen, 病历号, 住院号, 门诊号, 病案号, 就诊号, 检查号, 登记号',
    ),
    weak: split(
      'record, chart, case, encounter, visit, admission, episode, specimen, sample, lab, order, patient, pat, hospital, hosp, unit, dossier, séjour, venue, fall, aufnahme, aufn, befund, proben, auftrags, histologie, journal, biopsia, muestra, ingreso, paciente, hospitalisation, biopsy, pas, case',
    ),
  },
  'plan-number': {
    strong: split(
      "member id, memberid, subscriber id, mbi, policy number, medicare, medicaid, health plan, kvnr, versichertennummer, versicherten-nr, krankenversichertennummer, krankenversicherungsnummer, vers.-nr, vers-nr, policy, póliza, tarjeta sanitaria, mutuelle, socio, nam, pami, mutua,  afiliado, numéro d'adhérent, numéro d’adhérent, numéro adhérent, 医保号, 医保卡号, 社保卡号, 社保号, 保险号, 保单号",
    ),
    weak: split(
      'assurance, contrat, contrato, vertrag, contract, member, subscriber, policy, plan, insurance, beneficiary, group, mutuelle, adhérent, versicherten, kk, mitglieds, 医保, 社保',
    ),
  },
  'account-number': {
    strong: split(
      'iban, account number, acct, credit card, kontonummer, konto-nr, rechnungsnummer, rechnungs-nr, numéro de compte, n° de compte, 账号, 账户, 银行卡号, 银行账号, 卡号',
    ),
    weak: split('account, card, invoice, billing, bill, compte, facture, konto, rechnung, rechnungs, cuenta, factura'),
  },
  'licence-number': {
    strong: split(
      "npi, dea, mcrn, céd, céd. prof, cédula profesional, rpps, adeli, lanr, bsnr, gmc, goc, gdc, hcpc, nmc, licencia médica, badge, colegiado, colegiada, colegiación, col, ncol, m.p, mp, m.n, cmp, siret, reg. médico, registro médico, license number, licence number, certificate number, driver license, driver's license, drivers license, driving licence, führerscheinnummer, führerschein-nr, führerschein, permis de conduire, approbationsnummer, 执业证号, 执业证书, 驾驶证号, 驾驶证, 资格证号",
    ),
    weak: split(
      'license, licence, certificate, certification, permit, registration, permis, certificat, zertifikat, zulassung, zulassungs, approbation, licencia, dienstausweis',
    ),
  },
  'vehicle-id': {
    strong: split(
      'vin, license plate, licence plate, number plate, plate number, kennzeichen, kfz-kennzeichen, fahrgestellnummer, fahrzeug-identifizierungsnummer, immatriculation, immatriculé, immatriculée, plaque, 车牌, 车牌号, 车架号',
    ),
    weak: split('plate, vehicle, véhicule, fahrzeug'),
  },
  'device-id': {
    strong: split(
      'serial number, serial numbers, serial, serials, seriennummern, batch, s/n, sn, device id, imei, udi, mac address, device identifier, seriennummer, serien-nr, gerätenummer, geräte-nr, numéro de série, numero de serie, número de serie, marcapasos, lot, lote, charge, chargen-nr, n° de série, n° série, 序列号, 设备号, 设备编号',
    ),
    weak: split(
      'device, implant, pacemaker, pump, série, serie, gerät, geräte, serien, implantat, hörgerät, herzschrittmacher, prothèse, prótesis',
    ),
  },
  'biometric-id': {
    strong: split(
      'fingerprint, fingerprint id, fingerprint template, fingerprint hash, retina scan, retinal scan id, iris code, iris scan, voiceprint, voiceprint id, biometric id, biometric, faceprint, empreinte digitale, empreinte, empreinte vocale, fingerabdruck, fingerabdruck-id, iris-scan, stimmabdruck, 指纹, 指纹编号, 虹膜编号, 声纹编号',
    ),
  },
  'other-code': {
    strong: split(
      'study id, subject id, écrou, participant, participante, teilnehmer, teilnehmerin, proband, probandin, zeichen, exp, expte, autos, rg, empleado,  participant id, user id, username, login, password, passcode, badge number, employee id, tracking number, confirmation number, reference number, barcode, token, identifiant, mot de passe, kennung, passwort, aktenzeichen, az, einsatz, auftrag, vorgang, diligencias, référence, prélèvement, code, código, incident, matricule, matrícula, digicode, door code, safe code, key code, türcode, geschäftszeichen, claim, siniestro, sinistre, schadennummer, referencia, 编号, 工号, 密码, 条码号',
    ),
    weak: split(
      'study, subject, participant, user, badge, employee, tracking, confirmation, reference, ref, réf, trial, probanden, studien, personal',
    ),
  },
};

type Label = { readonly word: string; readonly class: IdentifierClass; readonly isStrong: boolean };

/** The labels, indexed by their last character and sorted longest first, so that "license plate" is tried before "plate". */
const labelsByLastCharacter = new Map<string, Label[]>();
for (const identifierClass of Object.keys(labelSets).filter((key): key is keyof typeof labelSets => key in labelSets)) {
  const set = labelSets[identifierClass];
  const labels = [
    ...(set?.strong ?? []).map((word): Label => ({ word, class: identifierClass, isStrong: true })),
    ...(set?.weak ?? []).map((word): Label => ({ word, class: identifierClass, isStrong: false })),
  ];
  for (const label of labels) {
    const last = label.word.slice(-1);
    labelsByLastCharacter.set(last, [...(labelsByLastCharacter.get(last) ?? []), label]);
  }
}
for (const labels of labelsByLastCharacter.values()) labels.sort((left, right) => right.word.length - left.word.length);

const reach = 48;
const isLetter = (character: string | undefined): boolean =>
  character !== undefined && /[^\P{L}º]|\p{N}/u.test(character);

/**
 * Returns the identifier class of the label before `offset`, or null if there is no label. The result is cached, because several rules
 * examine the same number.
 */
export function labelBefore({ text, labels }: Subject, offset: number): IdentifierClass | null {
  const known = labels.get(offset);
  if (known !== undefined) return known;
  const label = readLabel(text, offset);
  labels.set(offset, label);
  return label;
}

/** The words that can directly precede a labelled number: the last word of each label, and fillers such as "no" or "is". */
const endings = new Set([
  ...[...labelsByLastCharacter.values()].flat().map(({ word }) => /\p{L}*$/u.exec(word)?.[0] ?? ''),
  ...'no nos nr num number id ids code nummer numéro numero número núm n is was are est ist lautet war'.split(' '),
]);
const lastWord = /(?<=([^\P{L}º]{1,40})[\s:：#.=°º"'“„«（([\-*_]{0,40})/uy;
const isEnding = (word: string): boolean =>
  endings.has(word) || /(?:nummer|number|code|nr|id|[\u4e00-\u9fff])$/u.test(word);

/** Like `labelBefore`, but accepts a weak label without "no." or a colon. It is meant for numbers that are too long to be counts. */
export const labelBeforeLong = (subject: Subject, offset: number): IdentifierClass | null =>
  labelBefore(subject, offset) ?? readLabel(subject.text, offset, true);

function readLabel(text: string, offset: number, isLong = false): IdentifierClass | null {
  lastWord.lastIndex = offset;
  if (!isEnding(lastWord.exec(text)?.[1]?.toLowerCase() ?? '')) return null;
  const line = text.slice(Math.max(0, offset - reach), offset);
  const before = line.slice(line.lastIndexOf('\n') + 1).toLowerCase();
  const bare = before.replace(/[\s:：#.=°º"'“„«（([\-*_]+$/u, '');
  const announced = /[:：#=]/u.test(before.slice(bare.length)) || /# \p{L}+$/u.test(bare);
  const named = stripped(bare, /(?: (?:is|was|are|est|ist|lautet|war)|为|是)$/u);
  return (
    find(named, announced || isLong) ??
    find(
      stripped(
        named,
        /[\s.\-/]*(?:no|nos|nr|num|number|ids?|code|nummer|numéro|numero|número|núm|n[°º]?|#|号码|号)\.?$/u,
      ),
      named !== '' &&
        (announced ||
          /(?:no|nr|num|number|id|code|nummer|numéro|numero|número|núm|n[°º]|n|#|号码|号)\.?$/u.test(named)),
    ) ??
    (endsWithAnyNumber(before) || (isLong && /\p{L}{3} no $|nr[.:\s]+$/u.test(before)) ? 'other-code' : null)
  );
}

function stripped(text: string, ending: RegExp): string {
  return text.replace(ending, '').replace(/[\s:：#.=°º-]+$/u, '');
}

function find(text: string, hasNumberWord: boolean): IdentifierClass | null {
  for (const label of labelsByLastCharacter.get(text.slice(-1)) ?? []) {
    if (!text.endsWith(label.word) || (!label.isStrong && !hasNumberWord)) continue;
    const previous = text[text.length - label.word.length - 1];
    if (/^[a-zà-ÿ]/.test(label.word) && isLetter(previous) && !/[\u4e00-\u9fff]/.test(previous ?? '')) continue;
    return label.class;
  }
  return french(text);
}

/** Matches a generic label for a number of any kind: "SOAT N.º", "Einsatznummer", "collar number". */
const anyNumber =
  /(?<=(?:\p{L}{3}nummer|\p{L}{2}[.,]?[\s-]{0,2}(?:nr\.?|n\.?[º°]|número|numéro)|\p{L}-nr\.?|\p{L}{3} (?:no\.|number)|\p{L}{3}(?<!gene)[ -]id|(?:code|código|número|numéro|n[º°]) (?:del? |d['’])(?:la |l['’])?\p{L}+)[:\s]*)/uy;
const endsWithAnyNumber = (before: string): boolean => {
  anyNumber.lastIndex = before.length;
  return anyNumber.test(before);
};

/** Recognises French labels, in which the word for "number" comes first: "n° de dossier 123", "numéro de série 123". */
function french(text: string): IdentifierClass | null {
  const match = /(?:n°|numéro|numero|no)\s?(?:de\s|d['’])?(?:la\s|l['’])?(\p{L}+)$/u.exec(text);
  const word = match?.[1];
  return word === undefined ? null : (weakClassOf.get(word) ?? null);
}

const weakClassOf = new Map(
  [...labelsByLastCharacter.values()].flat().map((label) => [label.word, label.class] as const),
);
