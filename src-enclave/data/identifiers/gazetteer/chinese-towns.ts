// A hand-written list of Chinese cities.

const towns =
  '北京, 上海, 天津, 重庆, 广州, 深圳, 杭州, 南京, 武汉, 成都, 西安, 苏州, 长沙, 郑州, 青岛, 大连, 沈阳, 哈尔滨, 长春, 济南, 福州, 厦门, 合肥, 昆明, 贵阳, 南宁, 海口, 太原, 石家庄, 兰州, 西宁, 银川, 乌鲁木齐, 拉萨, 呼和浩特, 南昌, 宁波, 无锡, 佛山, 东莞, 温州, 烟台, 泉州, 珠海, 中山, 惠州, 嘉兴, 绍兴, 台州, 金华, 常州, 南通, 徐州, 扬州, 洛阳, 唐山, 保定, 桂林, 三亚, 香港, 澳门, 台北, 高雄';

/** The cities as a regular expression alternation, longest first. */
export const chineseTownPattern: string = towns
  .split(', ')
  .sort((left, right) => right.length - left.length)
  .join('|');
