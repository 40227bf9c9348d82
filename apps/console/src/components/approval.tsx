// The card on which a second person decides. It shows who asks, all that takes effect, and the papers.
import type { ComponentChildren } from 'preact';
import { useVisit } from '../visit';
import { Button } from './button';
import { Input } from './input';
import { Form, MutationForm } from './form';
import { isRefused } from './form-identity';
import { Hidden } from './hidden';
import { Icon } from './icon';
import { present, Stack, type Some, type WithChildren } from './layout';
import { toneIcons, type Tone } from './status';

/** Matches the first letter of each word. */
const initial = /(?<=^|\s)\p{L}/gu;

/** Shows the first two initials of a name. Screen readers skip it, since the name stands beside it. */
export const Avatar = ({ name }: { readonly name: string | null | undefined }) => (
  <span class="avatar" aria-hidden="true">
    {name?.match(initial)?.slice(0, 2).join('')}
  </span>
);

interface PaperLinkProps extends WithChildren {
  readonly href: string;
  readonly note?: ComponentChildren;
}

/** A link to a photo or document. Its text says which one: "Invoice 8812". */
export const PaperLink = ({ href, note, children }: PaperLinkProps) => (
  <a class="paper" href={href}>
    <Icon name="paper" />
    <span>
      {children}
      {note && <small>{note}</small>}
    </span>
  </a>
);

type Labelled = readonly [label: string, value: string];

interface BeforeAndAfterProps {
  readonly before: Labelled;
  readonly after: Labelled;
  readonly difference?: Labelled | undefined;
  /** For a text, or for one of several changes. */
  readonly isSmall?: boolean;
}

/** What a decision is about: as it was, and as it will be. */
export function BeforeAndAfter({ before, after, difference, isSmall }: BeforeAndAfterProps) {
  const [labelBefore, valueBefore] = before;
  const [labelAfter, valueAfter] = after;
  return (
    <div class={isSmall ? 'change' : 'change large'}>
      <div>
        <small>{labelBefore}</small> <del>{valueBefore}</del>
      </div>
      <Icon name="arrow" />
      <div>
        <small>{labelAfter}</small> <ins>{valueAfter}</ins>
      </div>
      {difference && <Difference of={difference} />}
    </div>
  );
}

const Difference = ({ of: [label, value] }: { readonly of: Labelled }) => (
  <div class="difference">
    <small>{label}</small>{' '}
    <b>
      <bdi>{value}</bdi>
    </b>
  </div>
);

/** What was checked, or what follows: one sentence each. */
export const Checks = ({ of }: { readonly of: Some<{ readonly tone?: Tone; readonly text: ComponentChildren }> }) => (
  <ul class="checks">
    {present(of).map(({ tone, text }) => (
      <li>
        <Icon name={tone ? toneIcons[tone] : 'info'} tone={tone ?? 'soft'} />
        <span>{text}</span>
      </li>
    ))}
  </ul>
);

interface ApprovalProps extends WithChildren {
  readonly proposal: {
    readonly id: string;
    readonly proposedAt: string;
    readonly proposedBy: { readonly name: string | null } | null;
    readonly evidence: { readonly path: string | null } | null;
  };
  /** The question. The children are the proposal's `Changes`, and whatever else helps to answer it. */
  readonly title: ComponentChildren;
  readonly badge?: ComponentChildren;
  /** The text of the button, if it says more than "Approve". */
  readonly approve?: string;
  /** The name of the paper, such as "Invoice 8812". */
  readonly paper?: string;
  /** Beside the changes, such as the record of the supplier. */
  readonly aside?: ComponentChildren;
  /** Below both, for tables that need the whole width. */
  readonly below?: ComponentChildren;
  /** Something speaks against it, so the button is not highlighted. */
  readonly isDoubtful?: boolean;
  /**
   * The id of the joint action or agreement whose prices the approval accepts. The server first asks the approver about
   * large gaps between these prices and those of acting alone.
   */
  readonly pricesOf?: string | undefined;
  /** The page to show after the decision. */
  readonly then?: string;
  /** It can't be approved any more, so it can only be rejected. */
  readonly isImpossible?: boolean;
  /** What the approver usually adds to the approval. The plain approval is then the second choice. */
  readonly withFields?: { readonly fields: ComponentChildren; readonly submit: string };
}

export function Approval({
  proposal,
  title,
  badge,
  paper,
  aside,
  below,
  children,
  withFields,
  ...decision
}: ApprovalProps) {
  const { t, format } = useVisit();
  const { id, proposedBy, proposedAt, evidence } = proposal;
  const name = format.name(proposedBy);
  return (
    <article class="card approval" id={id}>
      <header>
        <Avatar name={proposedBy?.name} />
        <div>
          <div>
            <h2>{title}</h2>
            <small>{t('decision.from', { name, day: format.shortDay(proposedAt) })}</small>
          </div>
          {badge}
        </div>
      </header>
      <div class="body">
        <Stack isTight>{children}</Stack>
        <Stack isTight>
          {evidence?.path && <PaperLink href={evidence.path}>{paper ?? t('common.viewPaper')}</PaperLink>}
          {aside}
        </Stack>
        {below && <Stack isTight>{below}</Stack>}
        {withFields && !decision.isImpossible && (
          <Form
            mutation="decide"
            values={{ 'decisions.0.proposalId': id, 'decisions.0.verdict': 'FOR', form: 'withFields' }}
            then={decision.then}
            done={t('decision.approved')}
            submit={withFields.submit}
          >
            {withFields.fields}
          </Form>
        )}
      </div>
      <Decision id={id} {...decision} />
    </article>
  );
}

interface DecisionProps extends Pick<ApprovalProps, 'approve' | 'isDoubtful' | 'isImpossible' | 'pricesOf' | 'then'> {
  /** The id of the proposal. */
  readonly id: string;
}

/** The form that approves a proposal, and the folded form that rejects it. */
function Decision({ id, approve, isDoubtful, pricesOf, then, isImpossible }: DecisionProps) {
  const visit = useVisit();
  const { t } = visit;
  const formFor = (verdict: 'FOR' | 'AGAINST') =>
    ({ mutation: 'decide', values: { 'decisions.0.proposalId': id, 'decisions.0.verdict': verdict }, then }) as const;
  const wasApprovalRefused = isRefused(visit, formFor('FOR'));
  // Only the API knows whether a person signs in with a login, which the approver then has to name.
  const needsLogin = wasApprovalRefused && visit.refused?.reasons.some(({ code }) => code === 'SIGNS_IN_OTHERWISE');
  return (
    <footer>
      {!isImpossible && (
        <MutationForm {...formFor('FOR')} done={t('decision.approved')} {...(wasApprovalRefused && { class: 'form' })}>
          <Hidden values={{ pricesOf }} />
          {needsLogin && (
            <>
              <Input
                name="decisions.0.login.subject"
                label={t('decision.login')}
                hint={t('decision.loginHelp')}
                required
              />
              <Input
                name="decisions.0.login.issuer"
                label={t('decision.issuer')}
                hint={t('decision.issuerHelp')}
                required
              />
            </>
          )}
          <Button look={isDoubtful ? undefined : 'primary'}>{approve ?? t('decision.approve')}</Button>
        </MutationForm>
      )}
      <details class="reject" open={isRefused(visit, formFor('AGAINST'))}>
        <summary class="btn danger">{t('decision.reject')}</summary>
        <MutationForm {...formFor('AGAINST')} class="inline" done={t('decision.rejected')}>
          <Input name="decisions.0.reason" label={t('common.reason')} required />
          <button class="danger">{t('decision.rejectRequest')}</button>
        </MutationForm>
      </details>
    </footer>
  );
}
