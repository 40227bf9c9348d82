// Part of `npm run generated`: writes the fields of each mutation that has a form in a page or a `defineForm`.
// It reads the build in dist/. With `--print`, it prints the file instead.
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { getNamedType, getNullableType, isEnumType, isInputObjectType, isListType, isNonNullType } from 'graphql';
import { findForms } from './find-forms.mjs';

const require = createRequire(import.meta.url);
const { buildSortedSchema } = require('../../dist/apps/api/src/schema/schema.js');
const { formRules } = require('../../dist/apps/console/src/pages/index.js');

const mutations = (await buildSortedSchema()).getMutationType().getFields();
const namesWithForm = new Set([...findForms('apps/console/src'), ...formRules.map(({ mutation }) => mutation)]);

/** The constants for the types that fields refer to, each after those that it needs. */
const constants = new Map();

/** Declares the constant for a type unless it exists, and returns its name. `write` gives what follows the name. */
function declareConstant(type, write) {
  if (!constants.has(type.name)) constants.set(type.name, `const ${type.name}${write(type)};`);
  return type.name;
}

function writeCodes(enumType) {
  const codes = enumType.getValues().map(({ name }) => `'${name}'`);
  return ` = [${codes.join(', ')}]`;
}

/** Writes the source of one `InputField`. Properties that don't apply are left out. */
function writeField({ name, type, extensions, defaultValue }) {
  const named = getNamedType(type);
  const parts = {
    name: `'${name}'`,
    type: `'${named.name}'`,
    isRequired: isNonNullType(type),
    isList: isListType(getNullableType(type)),
    isShare: extensions.isShare,
    defaultValue: defaultValue !== undefined && `'${JSON.stringify(defaultValue).replaceAll('"', '')}'`,
    codes: isEnumType(named) && declareConstant(named, writeCodes),
    fields: isInputObjectType(named) && declareConstant(named, () => `: Fields = ${writeFields(named)}`),
  };
  const properties = Object.entries(parts)
    .filter(([, value]) => value)
    .map(([key, value]) => `${key}: ${value}`);
  return `{ ${properties.join(', ')} }`;
}

function writeFields(type, indent = '') {
  const fields = Object.values(type.getFields()).filter(({ name }) => name !== 'idempotencyKey');
  const lines = fields.map((field) => `${indent}  ${writeField(field)},\n`);
  return `[\n${lines.join('')}${indent}]`;
}

const forms = Object.values(mutations)
  .filter(({ name }) => namesWithForm.has(name))
  .map(({ name, args: [input] }) => `  ${name}: ${writeFields(getNamedType(input.type), '  ')} as Fields,\n`);

const text = `// Written by \`npm run generated\`, from the API's schema and the declared forms. See apps/console/write-forms.mjs.
import type { InputField } from './input-field';

type Fields = readonly InputField[];

${[...constants.values()].join('\n')}

export const forms = {
${forms.join('')}};
`;

if (process.argv.includes('--print')) process.stdout.write(text);
else writeFileSync('apps/console/src/api/forms.generated.ts', text);
