// `/actions/<id>`: the rare commands on a joint action, and the form for each of them.
import { declaredFor, getOffer, type Declared } from '../../api/declared';
import { forms } from '../../api/forms.generated';
import type { InputField } from '../../api/input-field';
import { EmptyState, Form, Task, TaskCard } from '../../components';
import type { PageContent } from '../../frame';
import type { Page } from '../../page';
import { isStaff, type MemberVisit } from '../../visit';
import { Inputs } from './inputs';
import { parties, type Named } from '../../parts/pickers/parties';
import { listParts, type Subject } from './pickers';
import { subjectDocument } from './subject.query';
import { withHeader, formPage } from '../../parts/page-content';
import { folders } from '../../parts/joint-actions/folders';

/** The field that takes the id of each kind. */
const idFields = {
  BulkPurchase: 'purchaseId',
  Campaign: 'campaignId',
  Consortium: 'consortiumId',
  JointSale: 'saleId',
  OrderRound: 'roundId',
  QualityMark: 'markId',
  SharedAsset: 'assetId',
};

interface Offered {
  readonly command: Declared;
  /** What the page fills in. */
  readonly fixed: Readonly<Record<string, string | number>>;
  /** What the person fills in. */
  readonly inputs: readonly InputField[];
}

export const actions: Page = async (visit, id, name) => {
  const { t, linkTo } = visit;
  const firm = isStaff(visit) ? undefined : visit.firm;
  const subject = id ? (await visit.query(subjectDocument, { id, firm: firm?.id ?? null })).node : null;
  if (!id || !subject || !('viewerActions' in subject)) return undefined;
  const offered = declaredFor(subject).flatMap(
    (command) => offer(visit, Object.assign(subject, { id }), command, firm?.id) ?? [],
  );
  const back = [linkTo(folders[subject.__typename], id), subject.title] as const;
  const chosen = offered.find(({ command }) => command === name);
  if (chosen) return commandPage(visit, subject, chosen, back);
  return withHeader(
    { back, title: t('actions.title'), isNarrow: true },
    <TaskCard empty={<EmptyState title={t('actions.none')} />}>
      {offered.map(({ command }) => (
        <Task title={t(`command.${command}`)} href={linkTo('actions', id, command)} />
      ))}
    </TaskCard>,
  );
};

/**
 * Splits a command's fields into those that the page fills in and those that the person does. Undefined if a required
 * id has nothing to choose from, such as a cost where there is none.
 */
function offer(
  visit: MemberVisit,
  subject: Subject & { id: string },
  command: Declared,
  firmId: string | undefined,
): Offered | undefined {
  const all = forms[command];
  const parts = listParts(visit, subject);
  const ownId = getOffer(command).isOwn ? firmId : undefined;
  const given: Offered['fixed'] = {
    [idFields[subject.__typename]]: subject.id,
    actionId: subject.id,
    ...(ownId && { enterpriseId: ownId }),
    ...('termsVersion' in subject && { termsVersion: subject.termsVersion }),
  };
  const hasNoChoice = ({ name, type }: InputField) => type === 'ID' && !parties[name] && !parts[name]?.length;
  // A member who acts for itself signs no paper.
  const toFill = all.filter(({ name }) => !(name in given) && !(ownId && name === 'evidence'));
  if (toFill.some((one) => one.isRequired && hasNoChoice(one))) return undefined;
  const fixed = Object.fromEntries(Object.entries(given).filter(([name]) => all.some((one) => one.name === name)));
  return { command, fixed, inputs: toFill.filter((one) => !hasNoChoice(one)) };
}

/** The present values of what a command replaces as a whole. */
function presentValues(subject: Subject, command: Declared): Readonly<Record<string, unknown>> | null | undefined {
  if (subject.__typename === 'BulkPurchase' && command === 'changeTerms') return { terms: subject.purchaseTerms };
  if (subject.__typename === 'QualityMark') return subject.criteria.at(-1);
  if (subject.__typename !== 'SharedAsset') return undefined;
  if (command === 'nameCustodians') return { custodians: subject.custodians.map(({ id }) => id) };
  return command === 'setMaintenancePlan' ? subject.maintenancePlan : undefined;
}

async function commandPage(
  visit: MemberVisit,
  subject: Subject,
  { command, fixed, inputs }: Offered,
  back: readonly [string, string],
): Promise<PageContent> {
  const { t, format, who } = visit;
  const parts = listParts(visit, subject);
  // Present custodians stay in the list, whatever else they are.
  const presentChoices = (name: string) => (name === 'custodians' && 'custodians' in subject ? subject.custodians : []);
  const choicesOf = async ({ name }: InputField) => {
    const all: readonly Named[] = parts[name] ?? [...presentChoices(name), ...((await parties[name]?.(visit)) ?? [])];
    return [name, format.namesById(all)] as const;
  };
  const choices = Object.fromEntries(await Promise.all(inputs.filter(({ type }) => type === 'ID').map(choicesOf)));
  const currency = 'currency' in subject ? subject.currency : who.association!.currency;
  // A link from the row of a part, such as `?runId=…`, chooses it.
  const chosen = Object.fromEntries([...visit.address.searchParams].filter(([name]) => Object.hasOwn(parts, name)));
  const title = t(`command.${command}`);
  return formPage(
    { back, title, note: t.optional(`commandNote.${command}`) },
    <Form
      mutation={command}
      values={fixed}
      submit={title}
      then={back[0]}
      cancel={back[0]}
      done={t('actions.done', { title })}
    >
      <Inputs
        inputs={inputs}
        values={{ ...presentValues(subject, command), ...chosen }}
        currency={currency}
        choices={choices}
      />
    </Form>,
  );
}
