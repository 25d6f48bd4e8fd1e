// Regular expression fragments for multi-word names of people, institutions, streets and towns.

/** Matches what ends a name in a letterhead or footer: a department, contact details or the next label. */
const other = String.raw`(?:Servicio|Servei|Unidad|Sección|Departamento|Dpto|Service|Unité|Pôle|Department|Dept|Abteilung|Station|Klinik für|E-?[Mm]ail|Mail|Correo|Courriel|T[eé]l(?:[eé]fonos?|efon|ephone|éphone|fs?)?|Tfno|Tlf|Phone|Fax|Apartado|Dirección|N[º°]\p{L}*)(?!\p{L})|[\p{L}-]{1,30}\.? ?:|[\p{L}\d.-]{1,40}@|C\/`;

/** Matches a capitalised word that can be part of a name. */
export const nameWord = String.raw`(?=\p{Lu})(?!${other})\p{Lu}[\p{L}'’-]{0,40}(?![\p{L}\d])`;

/** Matches an abbreviation within a name, whose dot does not end the sentence. */
export const shortened = String.raw`(?:St[aeo]?|Ss?ta|Mt|Hl|Dra?|Prof|Univ|Gral|Ntra|Sra|Hnos|Pdte|Nn?al|Med|Gen|Ev|Kath|Städt)\.`;

export const particles =
  '(?:de|del|dels|la|las|los|el|y|i|da|do|dos|du|des|le|les|sur|en|von|van|der|den|am|an|im|ob|of|upon)';
