// A cluster's diagnostic study has two lists of rows. `demand` says what buyers ask for, and `capacities` says what
// support institutions can do. This file shows both lists, and has their form fields.
import { Facts } from '../../components';
import { useVisit } from '../../visit';
import { joinWithDots } from '../../texts/join';
import type { Cluster } from './query';
import { FieldRows } from './text-rows';

/** The fields of a row in each list. */
const fieldsByList = {
  demand: ['buyer', 'product', 'requirements'],
  capacities: ['institution', 'offers', 'lacks'],
} as const;
type Row = Readonly<Record<string, string | null>>;

const buildLists = (study: Cluster['study']) =>
  (['demand', 'capacities'] as const).map((list) => ({
    list,
    fields: fieldsByList[list],
    rows: (study?.[list] ?? []) as readonly Row[],
  }));

export function Assessments({ study }: Pick<Cluster, 'study'>) {
  const { t } = useVisit();
  return buildLists(study).map(({ list, fields, rows }) => {
    if (rows.length === 0) return null;
    // A row is shown as, for example, "Hotel" with "Honey · Requirements: in glass jars".
    const [partyField, mainField, detailField] = fields;
    const facts = rows.map((row) => {
      const detail = row[detailField] && `${t(`programme.study.${detailField}`)}: ${row[detailField]}`;
      return [row[partyField], joinWithDots(row[mainField], detail)] as const;
    });
    return (
      <div>
        <h3>{t(`programme.study.${list}`)}</h3>
        <Facts of={facts} />
      </div>
    );
  });
}

export function AssessmentFields({ study }: Pick<Cluster, 'study'>) {
  const { t } = useVisit();
  return buildLists(study).map(({ list, fields, rows }) => (
    <div>
      <h3>{t(`programme.study.${list}`)}</h3>
      <FieldRows
        name={list}
        rows={rows}
        more={10}
        fields={Object.fromEntries(fields.map((name) => [name, { label: t(`programme.study.${name}`) }]))}
      />
    </div>
  ));
}
