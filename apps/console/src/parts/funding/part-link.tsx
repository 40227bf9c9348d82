import type { Declared } from '../../api/declared';
import { useMemberVisit } from '../../visit';

interface PartLinkProps {
  readonly actionId: string;
  readonly command: Declared;
  /** The part that is chosen in the form, such as `{ costId }`. */
  readonly part: Readonly<Record<string, string>>;
  readonly children: string;
}

/** In a row of a table: leads to the form of a rare command on this row. */
export function PartLink({ actionId, command, part, children }: PartLinkProps) {
  const path = useMemberVisit().linkTo('actions', actionId, command);
  return <a href={`${path}${path.includes('?') ? '&' : '?'}${new URLSearchParams(part)}`}>{children}</a>;
}
