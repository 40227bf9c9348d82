// Figures, statuses and interest belong to a name in the plan. This asks before a revision leaves them behind.
import { graphql } from '../../api/graphql';
import { readText } from '../../forms/form-text';
import { question, type Ask } from '../../forms/questions';

const document = graphql(`
  query RecordsOfPlan($id: ID!) {
    cluster(id: $id) {
      plans {
        targets {
          name
          indicator
        }
      }
      figures {
        name
      }
      activities {
        name
        status
      }
      readiness {
        activity
      }
      trainings {
        activity
      }
    }
  }
`);

/** The names in the rows of the plan's form. Computed targets are left out. */
export const readNames = (form: FormData, list: 'activities' | 'targets'): string[] =>
  [...form.keys()]
    .filter((field) => field.startsWith(`${list}.`) && field.endsWith('.name'))
    .filter((field) => !form.has(field.replace(/name$/, 'indicator')))
    .map((field) => readText(form, field).trim());

function askAboutMissing(code: string, present: readonly { readonly name: string }[], typed: readonly string[]) {
  const names = present.flatMap(({ name }) => (typed.includes(name) ? [] : name)).join(', ');
  return names ? [question(code, `${code}:${names}`, { names })] : [];
}

export const askAboutLostRecords: Ask = async (form, { query }) => {
  const id = readText(form, 'clusterId');
  const cluster = id && (await query(document, { id })).cluster;
  if (!cluster) return [];
  const reportedNames = new Set(cluster.figures?.map(({ name }) => name));
  const targets = cluster.plans.at(-1)?.targets.filter(({ name, indicator }) => !indicator && reportedNames.has(name));
  const usedNames = new Set([...cluster.readiness, ...cluster.trainings].map(({ activity }) => activity));
  const activities = cluster.activities.filter(({ name, status }) => status !== 'OPEN' || usedNames.has(name));
  return [
    ...askAboutMissing('TARGET_LOSES_FIGURES', targets ?? [], readNames(form, 'targets')),
    ...askAboutMissing('ACTIVITY_LOSES_RECORDS', activities, readNames(form, 'activities')),
  ];
};
