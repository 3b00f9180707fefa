// Names of regions. Genesis has Chinese ones alone, so English names the province beside them.
import { t } from './language';
import { rowsOf, rowTitle } from './rules';
import { genesis } from './state';

// By the first two digits of GB/T 2260.
const PROVINCES = new Map(
  `11 Beijing,12 Tianjin,13 Hebei,14 Shanxi,15 Inner Mongolia,21 Liaoning,22 Jilin,23 Heilongjiang,31 Shanghai,
  32 Jiangsu,33 Zhejiang,34 Anhui,35 Fujian,36 Jiangxi,37 Shandong,41 Henan,42 Hubei,43 Hunan,44 Guangdong,45 Guangxi,
  46 Hainan,50 Chongqing,51 Sichuan,52 Guizhou,53 Yunnan,54 Tibet,61 Shaanxi,62 Gansu,63 Qinghai,64 Ningxia,
  65 Xinjiang,71 Taiwan,81 Hong Kong,82 Macao`
    .split(/,\s*/)
    .map((entry) => [entry.slice(0, 2), entry.slice(3)]),
);

export function regionName(code = ''): string {
  const chinese = genesis.value?.regions.find((region) => region.code === code)?.name_zh;
  const province = PROVINCES.get(code.slice(0, 2));
  if (!chinese || !province) return chinese ?? (code && rowTitle('region', code));
  return t(chinese, code.endsWith('0000') ? province : `${chinese}, ${province}`);
}

/** Countries, and the regions that proposals have added, are rule rows. They follow those of genesis. */
export function regionChoices(): { value: string; label: string }[] {
  const founding = (genesis.value?.regions ?? []).map(({ code }) => code);
  return [...founding, ...rowsOf('region').map(({ key }) => key)].map((value) => ({ value, label: regionName(value) }));
}
