// How consortia appear in the list of joint actions and among people's tasks.
import type { ConsortiumPhase } from '@jointly/domain';
import { fundingCommands, type ActionStage, type Kind } from '../joint-actions/kind';
import { newestConsortia, consortiumVisibility } from './consortium.fields';
import {
  consortiumCommands,
  findConsortiumTasks,
  findInvitations,
  findMeetingsToRecord,
  findVotesToCast,
  listConsortiumSteps,
} from './tasks';
import { findNextMeetings } from './coming-up';

const consortiumStages: Readonly<Record<ConsortiumPhase, ActionStage>> = {
  PROPOSED: 'PREPARING',
  SIGNING: 'GATHERING',
  FOUNDED: 'GATHERING',
  REGISTERED: 'RUNNING',
  ACTIVE: 'RUNNING',
  DISSOLVING: 'SETTLING',
  DISSOLVED: 'CLOSED',
  ABANDONED: 'FAILED',
};

export const consortiumKind: Kind = {
  type: 'Consortium',
  targets: [consortiumCommands, fundingCommands],
  visibility: consortiumVisibility,
  list: newestConsortia,
  stages: consortiumStages,
  steps: listConsortiumSteps,
  comingUp: findNextMeetings,
  tasks: [findInvitations, findVotesToCast, findMeetingsToRecord, findConsortiumTasks],
};
