import { globSync, readFileSync } from 'node:fs';

test('The manual removes each file that it puts into /tmp, which is memory on Debian 13', () => {
  const leftBehind = globSync('docs/{,operations/,guides/}*.md').flatMap((page) => {
    const paragraphs = readFileSync(page, 'utf8').split(/\n\s*\n/);
    return paragraphs.flatMap(
      (text) => text.match(/(\/var)?\/tmp\/[\w.-]+/g)?.filter((path) => !text.includes(`rm ${path}`)) ?? [],
    );
  });
  expect(leftBehind).toEqual([]);
});
