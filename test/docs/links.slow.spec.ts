import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

const root = resolve(__dirname, '../..');
const pages = [
  join(root, 'README.md'),
  join(root, 'CONTRIBUTING.md'),
  join(root, 'SECURITY.md'),
  ...readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => join(root, 'docs', name)),
];

/** What a page links to within the repository. */
const linksOf = (page: string): string[] =>
  [...readFileSync(page, 'utf8').matchAll(/\]\((?!https?:|mailto:)([^)\s]+)\)/g)].map(([, to]) => to!);

/** The anchors that GitHub gives to the headings of a page. */
const anchorsOf = (page: string): string[] =>
  [...readFileSync(page, 'utf8').matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\p{L}\d _-]/gu, '')
      .replaceAll(' ', '-'),
  );

const broken = (page: string, links: readonly string[]): string[] =>
  links.filter((link) => {
    const [path, anchor] = link.split('#');
    const target = path ? join(dirname(page), path) : page;
    return !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
  });

describe('The documentation’s links to other pages and to source files', () => {
  it.each(pages.map((page) => [relative(root, page), page]))(
    'lead to existing files and headings in %s',
    (_name, page) => {
      expect(broken(page, linksOf(page))).toEqual([]);
    },
  );

  it('are checked in a way that reports a missing page or heading', () => {
    const links = ['docs/nowhere.md', '#nowhere', 'docs', '#manual'];
    expect(broken(join(root, 'README.md'), links)).toEqual(['docs/nowhere.md', '#nowhere']);
    expect(linksOf(join(root, 'README.md')).length).toBeGreaterThan(10);
  });
});
