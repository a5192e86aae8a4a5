// The sidebar, arranged by reader. A page's label is its title.

import { existsSync, readdirSync } from 'node:fs';
import { posix } from 'node:path';
import { ROOT, pageOf, titleOf } from './pages.js';

/** `first` gives the order; the folder's other pages follow. */
const SECTIONS = [
  { folder: 'learn', en: 'Learn', ko: '배우기', first: 'index course hashing allocation replicas failover' },
  { folder: 'teach', en: 'Teach', ko: '가르치기', first: 'index' },
  { folder: 'write', en: 'Write', ko: '글쓰기 (영문)', first: 'index sites' },
  { folder: 'check', en: 'Check your cluster', ko: '내 클러스터 점검 (영문)', first: 'index' },
  { folder: 'reference', en: 'Reference', ko: '레퍼런스 (영문)', first: 'playground cli options articles sdk lessons checks grading what-if faults shell versions', collapsed: true },
  { folder: 'protocol', en: 'The cluster protocol', ko: '클러스터 프로토콜 (영문)', first: 'README slots create redirections bus failure failover', collapsed: true },
  { folder: 'contribute', en: 'Contribute', ko: '기여하기 (영문)', first: '../../CONTRIBUTING ../../ARCHITECTURE ../../CHANGELOG', collapsed: true },
];

/** @param {'en' | 'ko'} lang */
export const sidebar = (lang) => SECTIONS.map(({ folder, first, collapsed, ...titles }) => {
  const pages = readdirSync(`${ROOT}docs/${folder}`).filter((name) => name.endsWith('.md'));
  const names = new Set([...first.split(' ').map((name) => `${name}.md`), ...pages]);
  const items = [...names].map((name) => {
    const candidates = [`docs/${lang}`, 'docs'].map((docs) => posix.join(docs, folder, name));
    const file = candidates.find((it) => existsSync(ROOT + it));
    if (!file) throw new Error(`The sidebar names docs/${folder}/${name}, which does not exist.`);
    return { text: titleOf(file), link: `/${pageOf(file).replace(/index\.md$/, '')}` };
  });
  return { text: titles[lang], items, collapsed };
});
