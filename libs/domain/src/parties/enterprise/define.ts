// Defines the commands on the stream of an enterprise.
import type { Command, EnterpriseId } from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { withAssociation } from '../../framework/lookups';
import { enterpriseStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import type { EnterpriseEvent } from '../../party-states/enterprise/events';
import type { EnterpriseState } from '../../party-states/enterprise/state';

type NamesEnterprise = { readonly enterpriseId: EnterpriseId };

const stream = ({ association, data }: Command<NamesEnterprise>) => enterpriseStream(association, data.enterpriseId);

export const { command: enterpriseCommand } = commandsIn<
  EnterpriseState,
  EnterpriseEvent,
  AssociationLookups,
  NamesEnterprise
>({
  stream,
  lookups: withAssociation,
});

export const { command: enterpriseSystemCommand } = commandsIn<
  EnterpriseState,
  EnterpriseEvent,
  Record<never, never>,
  NamesEnterprise
>({
  stream,
  allowed: [systemOnly],
});
