// The register of the kinds of joint action. Each feature's module adds its kind.
import { orThrow } from '@jointly/kernel';
import { getEntityQuery, typeOfId } from '../../core/entities/entity-registry';
import type { WaitsFor } from '../../core/queries/query';
import type { ActionStage, CommandTarget, Kind, Listed } from './kind';

const byType = new Map<Kind['type'], Kind>();

/** Puts the kind of a feature's module into the list of all joint actions, people's tasks and their messages. */
export function RegisterKind(kind: Kind): ClassDecorator {
  return () => {
    byType.set(kind.type, kind);
  };
}

/** All kinds. The list is complete only when all modules are loaded, so call this while answering a request. */
export const kinds = (): readonly Kind[] => [...byType.values()];

export const kindOf = (id: string): Kind => orThrow(byType.get(typeOfId(id)), 'the kind of a joint action');

export function stageOf(action: Pick<Listed, 'id' | 'phase'>): ActionStage {
  const { stages, isSettling } = kindOf(action.id);
  const stage = orThrow(stages[action.phase], 'the stage of a phase');
  return stage === 'CLOSED' && isSettling?.(action as never) ? 'SETTLING' : stage;
}

/** For `waitsFor`: the read models of all kinds, or of those that have these commands. */
export function readModelsOfKinds(commands?: CommandTarget): () => WaitsFor {
  return () =>
    kinds()
      .filter(({ targets }) => !commands || targets.includes(commands))
      .flatMap(({ type }) => getEntityQuery(type).waitsFor);
}
