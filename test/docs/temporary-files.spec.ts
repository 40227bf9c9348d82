import { readdirSync, readFileSync } from 'node:fs';

test('The manual removes each file that it puts into /tmp, which is memory on Debian 13', () => {
  const pages = readdirSync('docs', { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.md'));
  const leftBehind = pages.flatMap((page) => {
    const paragraphs = readFileSync(`docs/${page}`, 'utf8').split(/\n\s*\n/);
    return paragraphs.flatMap(
      (text) => text.match(/(\/var)?\/tmp\/[\w.-]+/g)?.filter((path) => !text.includes(`rm ${path}`)) ?? [],
    );
  });
  expect(leftBehind).toEqual([]);
});
