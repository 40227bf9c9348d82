// `/actions/<id>/<command>` was the address of a rare command's form. It leads to the page that has the form now.
import { graphql } from '../../api/graphql';
import type { Page } from '../../page';
import { folders } from '../../parts/joint-actions/folders';
import { movedForms } from './moved';

const document = graphql(`
  query KindOfAction($id: ID!) {
    node(id: $id) {
      __typename
    }
  }
`);

const hasFolder = (type: string): type is keyof typeof folders => Object.hasOwn(folders, type);

export const actions: Page = async (visit, id, command = '') => {
  const type = id && (await visit.query(document, { id })).node?.__typename;
  if (!id || !type || !hasFolder(type)) return undefined;
  const path = Object.hasOwn(movedForms, command) && movedForms[command];
  return { title: '', body: null, movedTo: visit.linkTo(folders[type], id, ...(path ? [path] : [])) };
};
