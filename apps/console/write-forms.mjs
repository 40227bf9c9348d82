// Part of `npm run generated`: writes the mutations for which the console has a form, each with the fields of its input.
// Browsers can send only these. With `--print`, it prints the file instead.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import {
  buildSchema,
  getNamedType,
  getNullableType,
  isEnumType,
  isInputObjectType,
  isListType,
  isNonNullType,
} from 'graphql';
import ts from 'typescript';

const folder = 'apps/console/src';
const mutations = buildSchema(readFileSync('schema.graphql', 'utf8')).getMutationType().getFields();

/** The texts in an expression, except those that it only compares with something. */
function findTexts(node) {
  if (ts.isStringLiteral(node)) return [node.text];
  const isComparison = ts.isBinaryExpression(node) && /^[!=]==$/.test(node.operatorToken.getText());
  return isComparison ? [] : node.getChildren().flatMap(findTexts);
}

/** What a file gives as a mutation, as in `mutation="pledge"` or `const answerMutation = …`, and the rare commands. */
function findNamed(node) {
  const name = node.initializer && node.name?.getText();
  if (name === 'declared') return node.initializer.getText().match(/\w+(?=: \{)/g) ?? [];
  if (/mutation$/i.test(name)) return findTexts(node.initializer);
  const found = [];
  node.forEachChild((child) => void found.push(...findNamed(child)));
  return found;
}

function findInSource() {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.spec|\.fixture|\.generated|\.d)\.tsx?$/.test(file))
    .map((file) => ts.createSourceFile(file, readFileSync(`${folder}/${file}`, 'utf8'), ts.ScriptTarget.Latest, true))
    .flatMap(findNamed);
}

/** `NextSteps` has a form for each step that has a title, such as `step.closeDemand.title`. */
function findSteps() {
  const texts = JSON.parse(readFileSync('libs/languages/texts/en.json', 'utf8'));
  return Object.keys(texts).flatMap((key) => /^step\.(\w+)\.title$/.exec(key)?.[1] ?? []);
}

/** The constants for the types that fields refer to, each after those that it needs. */
const constants = new Map();

function refer(type, write) {
  if (!constants.has(type.name)) constants.set(type.name, `const ${type.name}${write(type)};`);
  return type.name;
}

const writeCodes = (type) =>
  ` = [${type
    .getValues()
    .map(({ name }) => `'${name}'`)
    .join(', ')}]`;

function writeField({ name, type, description, defaultValue }) {
  const named = getNamedType(type);
  const parts = {
    name: `'${name}'`,
    type: `'${named.name}'`,
    isRequired: isNonNullType(type),
    isList: isListType(getNullableType(type)),
    // Shares are decimals like others. Their descriptions have an example such as '"0.05" is 5 %'.
    isShare: named.name === 'Decimal' && (name === 'share' || /\d ?%/.test(description ?? '')),
    defaultValue: defaultValue !== undefined && `'${JSON.stringify(defaultValue).replaceAll('"', '')}'`,
    codes: isEnumType(named) && refer(named, writeCodes),
    fields: isInputObjectType(named) && refer(named, () => `: Fields = ${writeFields(named)}`),
  };
  return `{ ${Object.entries(parts)
    .flatMap(([key, value]) => (value ? `${key}: ${value}` : []))
    .join(', ')} }`;
}

function writeFields(type, indent = '') {
  const fields = Object.values(type.getFields()).filter(({ name }) => name !== 'idempotencyKey');
  return `[\n${fields.map((field) => `${indent}  ${writeField(field)},\n`).join('')}${indent}]`;
}

const named = new Set([...findInSource(), ...findSteps()]);
const forms = Object.values(mutations)
  .filter(({ name }) => named.has(name))
  .map(({ name, args: [input] }) => `  ${name}: ${writeFields(getNamedType(input.type), '  ')} as Fields,\n`);

const text = `// Written by \`npm run generated\`, from schema.graphql and the forms of the pages. See apps/console/write-forms.mjs.
import type { InputField } from './input-field';

type Fields = readonly InputField[];

${[...constants.values()].join('\n')}

export const forms = {
${forms.join('')}};
`;

if (process.argv.includes('--print')) process.stdout.write(text);
else writeFileSync(`${folder}/api/forms.generated.ts`, text);
