// What tells people where things stand.
import { toChildArray, type ComponentChildren } from 'preact';
import { useVisit } from '../visit';
import { classes, Icon, type IconName } from './icon';
import { Card, present, type CardProps, type Some, type WithChildren } from './layout';

/** Green is fine, blue waits, and red needs attention. A colour always comes with a word. */
export type Tone = 'good' | 'wait' | 'bad';

/** Gold (`saved`) is only for what is pooled or saved. */
export const Badge = ({ tone, children }: WithChildren & { readonly tone?: Tone | 'saved' | undefined }) => (
  <span class={classes('badge', tone)}>{children}</span>
);

export const toneIcons = { good: 'check', wait: 'clock', bad: 'warning' } as const;

interface NoticeProps extends WithChildren {
  readonly tone?: Tone | undefined;
  readonly title?: ComponentChildren;
  readonly role?: 'status' | 'alert';
  readonly id?: string;
}

/** Something that the reader has to know before going on. For the outcome of a form, see `done` of `MutationForm`. */
export const Notice = ({ tone, title, children, ...attributes }: NoticeProps) => (
  <div class={classes('notice', tone)} {...attributes}>
    <Icon name={tone ? toneIcons[tone] : 'info'} />
    <div>
      {title && <b>{title}</b>} {children}
    </div>
  </div>
);

/** Says what is wrong with what the person sent. Without children, nothing is shown. */
export const Alert = ({ children }: WithChildren) =>
  children ? (
    <Notice tone="bad" role="alert">
      {children}
    </Notice>
  ) : null;

interface EmptyStateProps extends WithChildren {
  readonly icon?: IconName;
  readonly title: string;
  /** The button that makes the first entry. */
  readonly action?: ComponentChildren;
}

/** Stands in a card in place of a list that has no entries. The children say what the list is for. */
export const EmptyState = ({ icon = 'info', title, action, children }: EmptyStateProps) => (
  <div class="empty">
    <span class="mark">
      <Icon name={icon} />
    </span>
    <h2>{title}</h2>
    {children && <p>{children}</p>}
    {action}
  </div>
);

interface StepsProps {
  readonly steps: readonly (string | { readonly label: string; readonly note?: ComponentChildren })[];
  /** The index of the current step. It is past the last one if all are done, and -1 if the action failed. */
  readonly current: number;
  /** Below the current step, such as its deadline. */
  readonly note?: ComponentChildren;
}

/** The steps of a joint action. A phone names only the current one. */
export function Steps({ steps, current, note }: StepsProps) {
  const { t } = useVisit();
  return (
    <ol class="steps" aria-label={t('steps.label')}>
      {steps.map((step, index) => {
        const { label, note: ownNote } = typeof step === 'string' ? { label: step, note: undefined } : step;
        const shownNote = ownNote ?? (index === current && note);
        return (
          <li class={index < current ? 'done' : undefined} aria-current={index === current ? 'step' : undefined}>
            <span>
              {label}
              {index < current && <Icon name="check" />}
              {index < current && <span class="hide">{t('steps.done')}</span>}
            </span>
            {shownNote && <small>{shownNote}</small>}
          </li>
        );
      })}
    </ol>
  );
}

interface TaskProps extends WithChildren {
  readonly title: ComponentChildren;
  /** The whole row is this link. */
  readonly href?: string | undefined;
  readonly note?: ComponentChildren;
  readonly icon?: IconName | undefined;
  readonly tone?: Tone | undefined;
}

/** A row in `Tasks`: something to do, or something to open. The children stand at its end: a badge or a button. */
export const Task = ({ title, href, note, icon, tone, children }: TaskProps) => (
  <li class="task">
    {icon && (
      <span class={classes('mark', tone)}>
        <Icon name={icon} />
      </span>
    )}
    <div>
      <div>
        {href ? (
          <a class="title" href={href}>
            {title}
          </a>
        ) : (
          <span class="title">{title}</span>
        )}
        {note && <small>{note}</small>}
      </div>
      {children}
    </div>
    {href && <Icon name="next" />}
  </li>
);

/** Rows of `Task`, for a card that `isFlush`. */
export const Tasks = ({ children }: WithChildren) => <ul>{children}</ul>;

/** A card with rows of `Task`. Without any rows, it shows `empty`. If `empty` is `false`, the card is then left out. */
export function TaskCard({
  children,
  empty,
  below,
  ...card
}: CardProps & Partial<Record<'empty' | 'below', ComponentChildren>>) {
  const hasRows = toChildArray(children).length > 0;
  const showsEmptyState = !hasRows && empty !== undefined;
  const content = showsEmptyState ? empty : <Tasks>{children}</Tasks>;
  return (
    content && (
      <Card {...card} isFlush>
        {content}
        {below}
      </Card>
    )
  );
}

interface Moment {
  readonly text: ComponentChildren;
  readonly at?: string | null | undefined;
  readonly note?: ComponentChildren;
}

/** What happened, the latest first. */
export function Timeline({ entries }: { readonly entries: Some<Moment> }) {
  const { format } = useVisit();
  return (
    <ol class="timeline">
      {present(entries).map(({ text, at, note }, index) => (
        <li class={index === 0 ? 'now' : undefined}>
          {text}
          <small>
            {at && format.shortDayAndTime(at)}
            {at && note && ' · '}
            {note}
          </small>
        </li>
      ))}
    </ol>
  );
}
