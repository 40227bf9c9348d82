// The page with all rules of the association, such as limits, fees and deadlines. A coordinator can change them here.
// The hint below each rule says which changes need a second person's approval.
import { orThrow } from '@jointly/kernel';
import { graphql, type ResultField } from '../../api/graphql';
import { Card, Facts, Form, Input, MenuLink, Notice } from '../../components';
import { uses } from '../../components/shell/sections';
import type { PageContent } from '../../frame';
import { joinWithDots } from '../../texts/join';
import { isCoordinator, useMemberVisit, type MemberVisit } from '../../visit';
import { changeFields, ChangesInBrief } from '../../parts/approvals/changes';
import { BackupCard, loadBackup } from '../../parts/backup';
import { settingsPage } from './header';

const document = graphql(`
  query Settings {
    association {
      id
      name
      roles {
        role
      }
      rules {
        awardApprovals
        disclosure
        financialYearStartMonth
        graceDays
        invoiceTolerance
        membersMayStart
        splitsAtOnce
        minimumMembershipShare
        networkNames
        paymentDueDays
        purchaseFee
        salesTax
        reliabilityHalfLifeDays
        reliabilityMinimumObservations
        reliabilityMinimumMonths
        costLimit {
          amount
        }
        directAwardLimit {
          amount
        }
        smallDifferenceLimit {
          amount
        }
        sealedBidsAbove {
          amount
        }
      }
    }
    proposals(statuses: [OPEN], kinds: [RULES], first: 1) {
      id
    }
  }
`);

const waitingDocument = graphql(
  `
    query WaitingRules($id: ID!) {
      node(id: $id) {
        __typename
        ... on Proposal {
          ...ChangeFields
        }
      }
    }
  `,
  [changeFields],
);

type Rules = ResultField<typeof document, 'association'>['rules'];

/**
 * Each rule has a `kind` of value. `alone` names the hint that says which changes one coordinator may make alone. For
 * example, "lower" means that lowering the value needs no second person.
 */
const ruleDefinitions = {
  directAwardLimit: { kind: 'money', alone: 'lower' },
  awardApprovals: { kind: 'number', alone: 'higher' },
  sealedBidsAbove: { kind: 'money', alone: 'lowerNotZero' },
  invoiceTolerance: { kind: 'share', alone: 'lower' },
  costLimit: { kind: 'money', alone: 'lower' },
  disclosure: { kind: 'choice', alone: 'coarse' },
  networkNames: { kind: 'choice', alone: 'fewerNames' },
  membersMayStart: { kind: 'flag', alone: 'off' },
  splitsAtOnce: { kind: 'flag', alone: 'off' },
  paymentDueDays: { kind: 'number', alone: 'none' },
  graceDays: { kind: 'number', alone: 'none' },
  smallDifferenceLimit: { kind: 'money', alone: 'lower' },
  purchaseFee: { kind: 'share', alone: 'none' },
  salesTax: { kind: 'share', alone: 'none' },
  financialYearStartMonth: { kind: 'month', alone: 'none' },
  minimumMembershipShare: { kind: 'share', alone: 'none' },
  reliabilityHalfLifeDays: { kind: 'number', alone: 'none' },
  reliabilityMinimumObservations: { kind: 'number', alone: 'none' },
  reliabilityMinimumMonths: { kind: 'number', alone: 'none' },
} as const satisfies Record<keyof Rules, { kind: string; alone: string }>;

const groups = {
  buying: [
    'directAwardLimit',
    'awardApprovals',
    'sealedBidsAbove',
    'invoiceTolerance',
    'costLimit',
    'disclosure',
    'membersMayStart',
    'splitsAtOnce',
  ],
  billing: [
    'paymentDueDays',
    'graceDays',
    'smallDifferenceLimit',
    'purchaseFee',
    'salesTax',
    'financialYearStartMonth',
  ],
  results: [
    'minimumMembershipShare',
    'reliabilityHalfLifeDays',
    'reliabilityMinimumObservations',
    'reliabilityMinimumMonths',
    'networkNames',
  ],
} as const;

type Group = keyof typeof groups;

export async function settings(visit: MemberVisit): Promise<PageContent> {
  const { t } = visit;
  const [{ association, proposals }, backup] = await Promise.all([visit.query(document), loadBackup(visit)]);
  const id = proposals?.[0]?.id;
  const waitingProposal = id && (await visit.query(waitingDocument, { id })).node;
  const currentRules = orThrow(association, 'the association').rules;
  const hasAgent = Boolean(association?.roles.some(({ role }) => role === 'CDA'));
  const cards = (Object.keys(groups) as Group[]).map((group) => (
    <RuleCard group={group} currentRules={currentRules} hasAgent={hasAgent} />
  ));
  return settingsPage(
    { title: t('people.settings.title'), note: joinWithDots(association?.name, t('people.settings.help')) },
    <>
      {association && isCoordinator(visit) && (
        <MenuLink href={visit.linkTo('edit', association.id)} label={t('people.settings.rename')} />
      )}
      {waitingProposal && waitingProposal.__typename === 'Proposal' && (
        <Notice tone="wait" title={t('people.settings.waiting')}>
          <ChangesInBrief of={waitingProposal} />
        </Notice>
      )}
      {isCoordinator(visit) ? (
        <Form mutation="changeRules" submit={t('people.settings.submit')}>
          {cards}
        </Form>
      ) : (
        cards
      )}
      <BackupCard of={backup} />
    </>,
  );
}

interface RuleCardProps {
  readonly group: Group;
  readonly currentRules: Rules;
  readonly hasAgent: boolean;
}

/** Shows a group of rules: as fields to a coordinator, and as text to everybody else. */
function RuleCard({ group, currentRules, hasAgent }: RuleCardProps) {
  const visit = useMemberVisit();
  // The rule `networkNames` is shown only with an agent or clusters in use, or if it differs from its default.
  const showsNetworkNames = hasAgent || uses(visit, 'clusters') || currentRules.networkNames === 'AGENTS_TOO';
  const shownRules = groups[group]
    .filter((name) => name !== 'networkNames' || showsNetworkNames)
    .map((name) => buildRule(visit, name, currentRules));
  return (
    <Card title={visit.t(`people.settings.groups.${group}`)}>
      {isCoordinator(visit) ? (
        shownRules.map(({ field }) => field)
      ) : (
        <Facts of={shownRules.map(({ label, text }) => [label, text])} />
      )}
    </Card>
  );
}

/** Returns the names of the months by their numbers, from 1 to 12. */
function nameMonths(language: string): Record<string, string> {
  const monthFormat = new Intl.DateTimeFormat(language, { month: 'long', timeZone: 'UTC' });
  const names: Record<string, string> = {};
  for (let month = 1; month <= 12; month++) names[month] = monthFormat.format(Date.UTC(2000, month - 1));
  return names;
}

/**
 * Builds a rule's label, its form field, and its value as text. An amount or a share that is not set counts as zero,
 * and a number that is not set counts as one.
 */
function buildRule({ t, format, who }: MemberVisit, name: keyof Rules, currentRules: Rules) {
  const { kind, alone: allowedAlone } = ruleDefinitions[name];
  const { currency } = orThrow(who.association, 'the association');
  const currentValue = currentRules[name] ?? (kind === 'number' ? 1 : '0');
  const value = typeof currentValue === 'object' ? currentValue.amount : String(currentValue);
  const label = t(`change.field.${name}`);
  const whoDecides = t(`people.settings.alone.${allowedAlone}`);
  const hint =
    name === 'salesTax' ? `${t('money.tax.registered')} ${t('money.tax.untaxed')} ${whoDecides}` : whoDecides;
  const props = { name, label, hint, required: true };
  switch (kind) {
    case 'money': {
      const field = <Input {...props} label={`${label} (${currency})`} currency={currency} value={value} size={14} />;
      return { label, field, text: format.money({ amount: value, currency }) };
    }
    case 'share':
      return { label, field: <Input {...props} value={value} />, text: format.percent(value) };
    case 'number':
      return { label, field: <Input {...props} text={value} />, text: format.number(value) };
    case 'month': {
      const month = `${currentRules.financialYearStartMonth ?? 1}`;
      const options = nameMonths(format.language);
      return { label, field: <Input {...props} options={options} value={month} />, text: options[month] };
    }
    case 'flag': {
      const options = t.labels('code', ['false', 'true']);
      const chosen = currentRules[name] ? 'true' : 'false';
      return { label, field: <Input {...props} options={options} value={chosen} />, text: options[chosen] };
    }
    case 'choice': {
      const codes = name === 'disclosure' ? (['BANDED', 'OPEN'] as const) : (['BOOKKEEPERS', 'AGENTS_TOO'] as const);
      const options: Readonly<Record<string, string>> = t.labels('code', codes);
      const chosenCode = currentRules[name] ? value : codes[0];
      return { label, field: <Input {...props} options={options} value={chosenCode} />, text: options[chosenCode] };
    }
  }
}
