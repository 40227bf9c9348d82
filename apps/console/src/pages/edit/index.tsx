// The one form for the title and the other texts of a joint action, a meeting, a cluster, a network or the association.
import { FoldedForm, Form, Input, Stack } from '../../components';
import type { PageContent } from '../../frame';
import { formPage } from '../../parts/page-content';
import { loadClusters, type Clusters } from '../../parts/pickers/clusters';
import { Edits, loadTexts, titleIn, type Texts } from '../../parts/texts/editable';
import { useVisit, type MemberVisit } from '../../visit';

/** A question is edited on the agenda of its meeting. */
type EditedText = Exclude<Texts['texts'][number]['edited'], 'QUESTION'>;

/** The field of each text, in the order of the form. */
const fields = {
  TITLE: { name: 'name' },
  GOODS: { name: 'goods' },
  SPECIFICATION: { name: 'specification', type: 'textarea' },
  COLLECTION: { name: 'collection' },
  PURPOSE: { name: 'purpose', type: 'textarea' },
  SALES_RULE: { name: 'salesRule', type: 'textarea' },
  SECTOR: { name: 'sector' },
  TERRITORY: { name: 'territory' },
} as const satisfies Record<EditedText, object>;

/** The first part of the address of a thing's page, by the beginning of its id. */
const folders = new Map([
  ['purchase', 'purchases'],
  ['round', 'rounds'],
  ['sale', 'sales'],
  ['campaign', 'campaigns'],
  ['asset', 'equipment'],
  ['consortium', 'consortia'],
  ['meeting', 'meetings'],
  ['mark', 'marks'],
  ['cluster', 'clusters'],
  ['network', 'members'],
]);

/** Runs and maintenance are on the page of their asset, and the association's name is in the settings. */
function linkToShown({ linkTo }: MemberVisit, { entry, part }: Texts): string {
  for (const id of [part ?? entry, entry]) {
    const folder = folders.get(id.slice(0, id.indexOf('_')));
    if (folder) return linkTo(folder, id);
  }
  return linkTo('people', 'settings');
}

function TextFields({ of: { texts } }: { readonly of: Texts }) {
  const { t } = useVisit();
  const present = new Map(texts.map(({ edited, text }) => [edited, text]));
  // Goods may have been entered without their quality.
  const isOffered = (edited: EditedText) => present.has(edited === 'SPECIFICATION' ? 'GOODS' : edited);
  return (Object.keys(fields) as EditedText[])
    .filter(isOffered)
    .map((edited) => (
      <Input
        {...fields[edited]}
        label={t(`edit.labels.${edited}`)}
        value={present.get(edited)}
        required={present.has(edited)}
      />
    ));
}

interface ClusterProps {
  readonly of: Texts;
  readonly clusters: Clusters;
  readonly then: string;
}

function CorrectCluster({ of: { entry, cluster }, clusters, then }: ClusterProps) {
  const { t } = useVisit();
  const present = clusters.find(({ id }) => id === cluster?.id);
  if (!present || clusters.length < 2) return null;
  return (
    <FoldedForm
      title={t('edit.cluster.title')}
      mutation="correctCluster"
      values={{ actionId: entry }}
      submit={t('common.sendForApproval')}
      then={then}
      look="plain"
    >
      <small>{t('edit.cluster.help', { name: present.name ?? '' })}</small>
      <Input
        name="clusterId"
        label={t('common.cluster')}
        options={clusters.filter((other) => other !== present)}
        required
      />
    </FoldedForm>
  );
}

export async function edit(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t } = visit;
  const texts = await loadTexts(visit, id);
  if (!texts?.mayEdit) return undefined;
  const shownAt = linkToShown(visit, texts);
  const title = titleIn(texts);
  return formPage(
    { back: [shownAt, title], title: t('edit.title', { title }), note: t('edit.help'), children: <Edits of={texts} /> },
    <Stack>
      <Form
        mutation="correctEntry"
        values={{ id: texts.entry, partId: texts.part ?? undefined }}
        submit={t('common.save')}
        then={shownAt}
        cancel={shownAt}
      >
        <TextFields of={texts} />
      </Form>
      <CorrectCluster of={texts} clusters={texts.cluster ? await loadClusters(visit) : []} then={shownAt} />
    </Stack>,
  );
}
