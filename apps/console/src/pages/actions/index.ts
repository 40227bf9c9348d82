// Redirects old links of the form `/actions/<id>/<command>` to the page that has the command's form.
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
  if (!id) return undefined;
  const { node } = await visit.query(document, { id });
  const type = node?.__typename;
  if (!type || !hasFolder(type)) return undefined;
  const subpage = Object.hasOwn(movedForms, command) ? movedForms[command] : undefined;
  const movedTo = subpage ? visit.linkTo(folders[type], id, subpage) : visit.linkTo(folders[type], id);
  return { title: '', body: null, movedTo };
};
