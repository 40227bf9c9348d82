// The name "jointly" in the public npm registry belongs to somebody else. A command that fetches it runs their program.
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const root = resolve(__dirname, '../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');

const { dependencies, devDependencies } = JSON.parse(read('package.json'));
const chosenPackages = new Set(Object.keys({ ...dependencies, ...devDependencies }));

const runners = /\b(?:npx|pnpx|bunx|(?:npm|pnpm|yarn|bun) (?:exec|x|dlx|install|i|add|update|link))\b/.source;
const options = /(?: +(?:--package=|-p +)(?=\w)|(?: +-[\w=-]+)+ +| +)+/.source;
const fetchingCommand = new RegExp(`${runners}${options}(?<name>@[\\w-]+/[\\w-]+|\\w[\\w-]*)`, 'g');

/** Finds the commands that can fetch a package which the project has not chosen as a dependency. */
const findStrangers = (text: string): string[] =>
  [...text.matchAll(fetchingCommand)].filter(({ groups }) => !chosenPackages.has(groups!['name']!)).map(([all]) => all);

const isText = (file: string): boolean => /\.(md|tsx?|[cm]?js|json|ya?ml|graphql|html|txt|sh)$|Dockerfile/.test(file);
const isShown = (file: string): boolean => isText(file) && !/node_modules|package-lock|\.spec\.ts$/.test(file);

const listFiles = (folder: string): string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file));

const productFiles = ['apps', 'libs'].flatMap(listFiles).filter(isShown);
const otherFiles = [...readdirSync(root), ...['docs', 'scripts', '.github'].flatMap(listFiles)].filter(isShown);

describe('Commands that could run a stranger’s program', () => {
  it('are in no page, message, output, script or part of the manual', () => {
    const findings = [...productFiles, ...otherFiles].flatMap((file) =>
      findStrangers(read(file)).map((command) => `${file}: ${command}`),
    );
    expect(productFiles).toContain(join('libs/languages/texts/fr.json'));
    expect(findings).toEqual([]);
  });

  it('can’t be put together from a hint such as “put npx before it”, since the product never names such a tool', () => {
    expect(productFiles.filter((file) => /\b(npx|pnpx|bunx|dlx)\b(?! jest)/.test(read(file)))).toEqual([]);
  });

  it.each([
    'npx jointly association unpack',
    'npx --yes jointly@latest start',
    'npx --package=jointly jest',
    'npm exec -- jointly doctor',
    'npm install -g jointly',
    'pnpm dlx jointly',
    'npx depcruise apps',
  ])('are recognised in "%s"', (command) => {
    expect(findStrangers(command)).toHaveLength(1);
  });

  it.each(['npx jest campaign', 'npm install ./jointly-0.7.0.tgz', 'npm install && npm start', 'jointly doctor'])(
    'do not include "%s"',
    (command) => {
      expect(findStrangers(command)).toEqual([]);
    },
  );
});
