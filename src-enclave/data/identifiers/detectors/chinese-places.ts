// Detects Chinese addresses, towns and hospitals. A province alone is not an identifier, but any smaller unit is.

import { chineseTownPattern } from '../gazetteer/chinese-towns.ts';
import { matchesOf, type Detector } from '../subject.ts';

const han = '[\\u4e00-\\u9fff]';
const province =
  '(?:河北|山西|辽宁|吉林|黑龙江|江苏|浙江|安徽|福建|江西|山东|河南|湖北|湖南|广东|海南|四川|贵州|云南|陕西|甘肃|青海|台湾)省?|(?:内蒙古|广西|西藏|宁夏|新疆)(?:(?:壮族|回族|维吾尔)?自治区)?';
const chineseAddress = new RegExp(
  `(?:${province})?(?:(?:${chineseTownPattern})市?|(?<=省|自治区|住|址[:：]?|在|来自|于)${han}{2,4}市)(?:${han}{1,6}(?:区|县|旗|镇|乡|村))*(?:${han}{1,8}(?:路|街|大道|巷|弄|胡同))?(?:\\d{1,5}号(?:院)?)?(?:\\d{1,3}(?:号楼|栋|幢|单元|室))*(?:${han}{2,8}小区)?`,
  'gu',
);
const chineseStreet = new RegExp(
  `${han}{2,8}(?:路|街|大道|巷|弄|胡同)\\d{1,5}号(?:院)?(?:\\d{1,3}(?:号楼|栋|幢|单元|室))*`,
  'gu',
);
const chineseVillage = new RegExp(
  `(?<=住|址[:：]?|来自|省|市)${han}{2,4}(?:县|区|镇|乡|村)(?:${han}{2,4}(?:镇|乡|村))*`,
  'gu',
);
const chineseHospital = new RegExp(`(?<=在|于|至|到|往|由|^|[，。,\\s])${han}{2,10}?医院`, 'gu');
const genericChineseHospital = /(?:我院|外院|本院|当地|上级|某|该|入院|住院|三甲|综合|专科|私立|公立|医院医院)/u;

export const findChinesePlaces: Detector = (subject, add) => {
  const put = (pattern: RegExp, confidence: number, detector: string): void => {
    for (const match of matchesOf(pattern, subject.text)) {
      if (/^(?:中山)$/u.test(match[0]) || (detector === 'Chinese hospital' && genericChineseHospital.test(match[0])))
        continue;
      add({ class: 'place', start: match.index, end: match.index + match[0].length, confidence, detector });
    }
  };
  put(chineseAddress, 0.85, 'Chinese address');
  put(chineseStreet, 0.85, 'Chinese street');
  put(chineseVillage, 0.7, 'Chinese county');
  put(chineseHospital, 0.6, 'Chinese hospital');
};
