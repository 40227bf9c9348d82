// Reads the source of all pages, since no test shows every form in every state.
import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { groupBy } from '@jointly/kernel';
import { translatorFor } from '@jointly/languages';
import { memoize } from 'es-toolkit';
import ts from 'typescript';
import { findField, hasForm, type Mutation } from '../api/mutations';
import { pathInRequest } from '../forms/requests';
import { findLabel } from './input';

const root = join(__dirname, '..');
const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .filter((file) => /\.tsx$|index\.ts$/.test(file))
  .map((file) => join(root, file));
const program = ts.createProgram(files, { noResolve: true, noLib: true, types: [], jsx: ts.JsxEmit.Preserve });
const checker = program.getTypeChecker();

function descendants(node: ts.Node, found: ts.Node[] = []): ts.Node[] {
  found.push(node);
  node.forEachChild((child) => void descendants(child, found));
  return found;
}

const nodes = program.getSourceFiles().flatMap((file) => descendants(file));

function findDeclaration(name: ts.Node): ts.Declaration | undefined {
  const symbol = checker.getSymbolAtLocation(name);
  return (symbol && symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol)?.valueDeclaration;
}

const identifiers = nodes.filter(ts.isIdentifier).filter(({ parent }) => !ts.isPropertyAccessExpression(parent));
const identifiersByName = groupBy(identifiers, ({ text }) => text);

const findUses = memoize((declaration: ts.VariableDeclaration | ts.FunctionDeclaration): ts.Node[] => {
  const namesakes = identifiersByName.get(declaration.name?.getText() ?? '') ?? [];
  return namesakes.filter((identifier) => findDeclaration(identifier) === declaration);
});

const findAttribute = (element: ts.JsxOpeningLikeElement, name: string) =>
  element.attributes.properties.filter(ts.isJsxAttribute).find((property) => property.name.getText() === name);

const namedIn = (text = ''): Mutation[] => [...(text.match(/(?<=['"])\w+(?=['"])/g) ?? [])].filter(hasForm);

/** The mutation that an element gives to the fields in it: as its own, or as that of a table's `form`. */
function mutationsGivenBy(element: ts.JsxOpeningLikeElement): Mutation[] | undefined {
  const tag = element.tagName.getText();
  // It only asks who may send a mutation. The form in it can lead to a preview.
  if (tag === 'IfSendable') return undefined;
  const given = findAttribute(element, tag === 'MutationContext.Provider' ? 'value' : 'mutation');
  const own = given ?? findAttribute(element, 'form');
  const spread = element.attributes.properties.find(ts.isJsxSpreadAttribute);
  const source = own ?? (tag.endsWith('Form') && spread ? findDeclaration(spread.expression) : undefined);
  return source && !ts.isBindingElement(source) ? namedIn(source.getText()) : undefined;
}

/** The mutations of all forms and steps in which this code is shown, as far as the source tells. */
function findMutations(node: ts.Node, seen = new Set<ts.Node>()): Mutation[] {
  if (ts.isSourceFile(node) || seen.has(node)) return [];
  seen.add(node);
  const element = ts.isJsxElement(node) ? node.openingElement : node;
  const given = ts.isJsxOpeningLikeElement(element) && mutationsGivenBy(element);
  if (given) return given;
  const key = ts.isPropertyAssignment(node) ? node.name.getText() : '';
  if (hasForm(key)) return [key];
  if (ts.isIfStatement(node) && node.expression.getText().startsWith('step ==='))
    return namedIn(node.expression.getText());
  const outer = ts.isVariableDeclaration(node) || ts.isFunctionDeclaration(node) ? findUses(node) : [node.parent];
  return outer.flatMap((outerNode) => findMutations(outerNode, seen));
}

/** Each field with a fixed name, once for each of its mutations. `Input` checks other names when it is shown. */
const findFields = (tag: string) =>
  nodes
    .filter(ts.isJsxSelfClosingElement)
    .filter((element) => element.tagName.getText() === tag)
    .flatMap((element) => {
      const written = findAttribute(element, 'name')?.initializer?.getText() ?? '';
      const name = /^(?:"|\{`)([a-z][\w.]*)(?:"|`\})$/i.exec(
        written.replace(/(?<=\.)\$\{(row|place|index)\}/g, '0'),
      )?.[1];
      if (!name) return [];
      return findMutations(element).map((mutation) => ({
        place: `${relative(root, element.getSourceFile().fileName)}: ${mutation} ${name}`,
        field: findField(mutation, pathInRequest(name)),
        has: (attribute: string) => findAttribute(element, attribute) !== undefined,
      }));
    });

const inputs = ['Input', 'CheckboxList'].flatMap(findFields);
const placesOf = (faultyInputs: typeof inputs): string[] => faultyInputs.map(({ place }) => place);

it('Every <Input> on a page names a field of its mutation', () => {
  expect(inputs.length).toBeGreaterThan(350);
  expect(placesOf(inputs.filter(({ field }) => !field))).toEqual([]);
});

it('No page uses <Field> for an input field of a mutation, which needs <Input>', () => {
  expect(placesOf(findFields('Field').filter(({ field }) => field))).toEqual([]);
});

it('Every Input has a label, money has a currency, and a quantity has a unit', () => {
  const t = translatorFor('en');
  const incomplete = inputs.filter(({ field: { name = '', type = '' } = {}, has }) => {
    if (/^(Money|UnitPrice)Input$/.test(type)) return !has('currency');
    if (type === 'QuantityInput' && !has('unit') && !has('unitFrom')) return true;
    return !has('label') && type !== 'EvidenceInput' && !findLabel(t, name);
  });
  expect(placesOf(incomplete)).toEqual([]);
});
