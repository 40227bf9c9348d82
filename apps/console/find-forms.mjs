// Finds the forms in the source of the pages, for write-forms.mjs.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

/** Only an attribute counts. A name in a comment, a link or a call of `maySend` opens nothing to browsers. */
function readMutation(node) {
  if (!ts.isJsxAttribute(node) || node.name.text !== 'mutation') return undefined;
  return node.initializer && ts.isStringLiteral(node.initializer) ? node.initializer.text : undefined;
}

function findInFile(path) {
  const names = [];
  const visit = (node) => {
    const name = readMutation(node);
    if (name) names.push(name);
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.Latest));
  return names;
}

/** Lists the mutations that the pages in a folder name as in `<Form mutation="pledge">`. */
export function findForms(folder) {
  return readdirSync(folder, { recursive: true })
    .filter((file) => /(?<!\.spec|\.fixture)\.tsx$/.test(file))
    .flatMap((file) => findInFile(join(folder, file)));
}
