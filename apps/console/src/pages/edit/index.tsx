// The one form for the title and the other texts of a joint action, a meeting, a cluster, a network or the association.
import { isIdOf } from '@jointly/kernel';
import { Form, Input, MenuForm } from '../../components';
import type { PageContent } from '../../frame';
import { formPage } from '../../parts/page-content';
import { loadClusters, type Clusters } from '../../parts/pickers/clusters';
import { Edits, loadTexts, titleIn, type Texts } from '../../parts/texts/editable';
import { useVisit, type MemberVisit } from '../../visit';
import { findPathOfAction, getIdPrefix } from '../../parts/joint-actions/folders';

/** The kinds of text that this form edits. The question of a resolution is edited on its meeting's agenda instead. */
type EditedText = Exclude<Texts['texts'][number]['edited'], 'QUESTION'>;

/** The field of each text, in the order of the form. */
const fields = {
  TITLE: { name: 'name' },
  CODE: { name: 'code', size: 12, autocapitalize: 'characters' },
  GOODS: { name: 'goods' },
  SPECIFICATION: { name: 'specification', type: 'textarea' },
  COLLECTION: { name: 'collection' },
  PURPOSE: { name: 'purpose', type: 'textarea' },
  SALES_RULE: { name: 'salesRule', type: 'textarea' },
  SECTOR: { name: 'sector' },
  TERRITORY: { name: 'territory' },
} as const satisfies Record<EditedText, object>;

/** Maps the prefix of an id that `findPathOfAction` does not know to the first part of its page's address. */
const otherFolders = new Map([
  ['agreement', 'rounds'],
  ['cluster', 'clusters'],
  ['network', 'members'],
]);

/**
 * Returns the address of the page that shows the edited texts. `entry` is the id of the edited record, such as a
 * consortium. `part` is the id of something within that record, such as a meeting. A part without a page of its own,
 * such as an asset's maintenance, is shown on the entry's page. The association's name is shown in the settings.
 */
function linkToEditedPage({ linkTo }: MemberVisit, { entry, part }: Texts): string {
  const candidateIds = typeof part === 'string' ? [part, entry] : [entry];
  for (const id of candidateIds) {
    const folder = findPathOfAction(id)?.[0] ?? otherFolders.get(getIdPrefix(id));
    // A record has no texts to edit.
    if (folder && !isIdOf(id, 'recordedAction')) return linkTo(folder, id);
  }
  return linkTo('people', 'settings');
}

function TextFields({ of: { texts } }: { readonly of: Texts }) {
  const { t } = useVisit();
  const savedTexts = new Map(texts.map(({ edited: textKind, text }) => [textKind, text]));
  // Goods may have been entered without a specification. Its field is offered all the same, so that one can be added.
  const isOffered = (textKind: EditedText) => savedTexts.has(textKind === 'SPECIFICATION' ? 'GOODS' : textKind);
  return (Object.keys(fields) as EditedText[])
    .filter(isOffered)
    .map((textKind) => (
      <Input
        {...fields[textKind]}
        label={t(`edit.labels.${textKind}`)}
        hint={textKind === 'CODE' && t('edit.codeHint')}
        value={savedTexts.get(textKind)}
        required={savedTexts.has(textKind)}
      />
    ));
}

interface ClusterProps {
  readonly of: Texts;
  readonly clusters: Clusters;
  readonly then: string;
}

/** The form that moves a joint action to another cluster, if there is another one. */
function CorrectCluster({ of: { entry, cluster }, clusters, then }: ClusterProps) {
  const { t } = useVisit();
  const currentCluster = clusters.find(({ id }) => id === cluster?.id);
  if (!currentCluster || clusters.length < 2) return null;
  return (
    <MenuForm
      title={t('edit.cluster.title')}
      mutation="correctCluster"
      values={{ actionId: entry }}
      submit={t('common.sendForApproval')}
      then={then}
    >
      <small>{t('edit.cluster.help', { name: currentCluster.name ?? '' })}</small>
      <Input
        name="clusterId"
        label={t('common.cluster')}
        options={clusters.filter((option) => option !== currentCluster)}
        required
      />
    </MenuForm>
  );
}

export async function edit(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t } = visit;
  const texts = await loadTexts(visit, id);
  if (!texts?.mayEdit) return undefined;
  const editedPage = linkToEditedPage(visit, texts);
  const title = titleIn(texts);
  return formPage(
    {
      back: [editedPage, title],
      title: t('edit.title', { title }),
      note: t('edit.help'),
      children: <Edits of={texts} />,
    },
    <>
      <Form
        mutation="correctEntry"
        values={{ id: texts.entry, partId: texts.part ?? undefined }}
        submit={t('common.save')}
        then={editedPage}
        cancel={editedPage}
      >
        <TextFields of={texts} />
      </Form>
      <CorrectCluster of={texts} clusters={texts.cluster ? await loadClusters(visit) : []} then={editedPage} />
    </>,
  );
}
