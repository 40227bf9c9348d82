// The forms for the criteria by which clusters are selected, and for each cluster's marks.
import { addressWithForm, FieldGroup, Hidden, Input, MenuForm, Table } from '../../../components';
import { useVisit } from '../../../visit';
import { type Named } from '../header';
import { FieldRows } from '../text-rows';
import { findMark, type Selection } from './selection.query';

export function Criteria({ criteria }: Selection) {
  const { t } = useVisit();
  return (
    <MenuForm
      title={t('programme.selection.setCriteria')}
      button={criteria.length === 0 ? 'primary' : undefined}
      mutation="setSelectionCriteria"
      submit={t('programme.selection.saveCriteria')}
    >
      <FieldRows
        name="criteria"
        rows={criteria}
        more={6}
        fields={{
          name: { label: t('programme.selection.criterion') },
          weight: { label: t('programme.selection.weight') },
        }}
      />
    </MenuForm>
  );
}

/**
 * The form for a cluster's marks. The same mutation withdraws the cluster as a candidate if it is sent without marks.
 */
export function Marks({
  cluster: { id: clusterId, name },
  criteria,
  candidates,
}: Selection & { readonly cluster: Named }) {
  const { t } = useVisit();
  const candidate = candidates.find(({ cluster }) => cluster?.id === clusterId);
  const title = t('programme.selection.mark', { name });
  const withdrawalTitle = t('programme.selection.withdraw', { name });
  return (
    <>
      <MenuForm
        title={title}
        heading={title}
        row={clusterId}
        mutation="markCandidate"
        values={{ clusterId, isMarking: 1 }}
        submit={t('programme.selection.saveMarks')}
      >
        {criteria.map(({ name: criterion }, row) => (
          <FieldGroup label={criterion}>
            <Hidden values={{ [`marks.${row}.criterion`]: criterion }} />
            <Input
              name={`marks.${row}.mark`}
              label={t('programme.selection.markFrom')}
              value={findMark(candidate, criterion)?.mark}
              required
            />
            <Input name={`marks.${row}.source`} value={findMark(candidate, criterion)?.source} required />
          </FieldGroup>
        ))}
      </MenuForm>
      {candidate && (
        <MenuForm
          mutation="markCandidate"
          values={{ clusterId, isMarking: 0 }}
          title={withdrawalTitle}
          heading={withdrawalTitle}
          isDangerous
        />
      )}
    </>
  );
}

/** Lists the clusters that are no candidates yet. Each row leads to the form for its marks. */
export function Unmarked({ clusters, ...selection }: Selection & { readonly clusters: readonly Named[] }) {
  const visit = useVisit();
  const unmarked = clusters.filter(({ id }) => !selection.candidates.some(({ cluster }) => cluster?.id === id));
  const linkToForm = ({ id }: Named) => addressWithForm(visit, { form: 'markCandidate', row: id });
  return (
    <Table
      id="unmarked"
      title={visit.t('programme.selection.unmarked')}
      rows={unmarked}
      empty={false}
      columns={{ name: { label: visit.t('common.cluster'), value: 'name', href: linkToForm } }}
      menu={(cluster) => <Marks {...selection} cluster={cluster} />}
    />
  );
}
