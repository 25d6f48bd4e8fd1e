// Countries, states and large regions. They are not identifiers, because only places smaller than a state are. Country names come from
// `Intl` (CLDR); states and regions are listed by hand.

const byHand =
  'Alabama|Alaska|Arizona|Arkansas|California|Colorado|Connecticut|Delaware|Florida|Georgia|Hawaii|Idaho|Illinois|Indiana|Iowa|Kansas|Kentucky|Louisiana|Maine|Maryland|Massachusetts|Michigan|Minnesota|Mississippi|Missouri|Montana|Nebraska|Nevada|New Hampshire|New Jersey|New Mexico|New York State|North Carolina|North Dakota|Ohio|Oklahoma|Oregon|Pennsylvania|Rhode Island|South Carolina|South Dakota|Tennessee|Texas|Utah|Vermont|Virginia|Washington State|West Virginia|Wisconsin|Wyoming|England|Scotland|Wales|Northern Ireland|Ireland|Britain|Great Britain|UK|U.K|USA|U.S.A|America|Europe|Africa|Asia|Ontario|Quebec|Québec|Alberta|Manitoba|Bayern|Baden-Württemberg|Hessen|Sachsen|Sachsen-Anhalt|Thüringen|Niedersachsen|Nordrhein-Westfalen|Rheinland-Pfalz|Saarland|Schleswig-Holstein|Brandenburg|Mecklenburg-Vorpommern|Bavaria|Saxony|Tirol|Steiermark|Kärnten|Burgenland|Vorarlberg|Bretagne|Normandie|Alsace|Aquitaine|Occitanie|Provence|Bourgogne|Auvergne|Lorraine|Picardie|Limousin|Andalucía|Cataluña|Catalunya|Galicia|Asturias|Cantabria|Euskadi|País Vasco|Navarra|La Rioja|Aragón|Extremadura|Castilla|Castilla y León|Castilla-La Mancha|Canarias|Baleares|Comunidad Valenciana|Europa|Afrika|Asien|Amerika|África|América|Afrique|Amérique|Asie|Kurdistan|Tschetschenien|Kosovo|Soviet Union|Sowjetunion|Yugoslavia|Jugoslawien|Yougoslavie';

const letters = Array.from('ABCDEFGHIJKLMNOPQRSTUVWXYZ');
const countries = ['en', 'de', 'fr', 'es'].flatMap((language) => {
  const names = new Intl.DisplayNames([language], { type: 'region', fallback: 'none' });
  return letters.flatMap((first) => letters.map((second) => names.of(first + second) ?? ''));
});

/** Names that are both a country and a town. They are treated as towns. */
const towns = new Set([
  'singapore',
  'singapur',
  'singapour',
  'gibraltar',
  'monaco',
  'luxembourg',
  'luxemburg',
  'luxemburgo',
]);

const regions: ReadonlySet<string> = new Set(
  [...countries, ...byHand.split('|')]
    .map((name) => name.toLowerCase())
    .filter((name) => name !== '' && !towns.has(name)),
);

/** True if the lower-case name is a country, a state or a large region. */
export const isRegion = (name: string): boolean => regions.has(name);

/**
 * Spain's provinces and autonomous cities, which are smaller than a state and so are identifiers. Many are also ordinary words, which the
 * town lists omit.
 */
const provinces: ReadonlySet<string> = new Set(
  'álava albacete alicante almería ávila badajoz barcelona bizkaia burgos cáceres cádiz castellón ceuta córdoba coruña cuenca gipuzkoa girona gerona granada guadalajara guipúzcoa huelva huesca jaén león lleida lérida lugo madrid málaga melilla murcia ourense orense palencia pontevedra salamanca segovia sevilla soria tarragona tenerife teruel toledo valencia valladolid vizcaya zamora zaragoza'
    .split(' ')
    .flatMap((name) => [name, name.normalize('NFD').replaceAll(/\p{M}/gu, '')]),
);

/** True if the lower-case name is a Spanish province or autonomous city. */
export const isProvince = (name: string): boolean => provinces.has(name);

const countryNames: ReadonlySet<string> = new Set([...countries, 'UK', 'USA'].map((name) => name.toLowerCase()));

/** True if the lower-case name is a country. */
export const isCountry = (name: string): boolean => countryNames.has(name);
