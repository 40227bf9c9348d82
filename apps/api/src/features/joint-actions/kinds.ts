// Features register here their kinds of joint action.
import { getEntityQuery, typeOfId } from '../../core/entities/entity-registry';
import type { WaitsFor } from '../../core/queries/query';
import type { ActionStage, CommandTarget, Kind, Listed } from './kind';

const byType = new Map<Kind['type'], Kind>();

/** Puts the kind of a feature's module into the list of all joint actions, people's tasks and their messages. */
export const RegisterKind =
  (kind: Kind): ClassDecorator =>
  () =>
    void byType.set(kind.type, kind);

/** Call it while answering, when all modules are loaded. */
export const kinds = (): readonly Kind[] => [...byType.values()];

export const kindOf = (id: string): Kind => byType.get(typeOfId(id))!;

export const stageOf = ({ id, phase }: Pick<Listed, 'id' | 'phase'>): ActionStage => kindOf(id).stages[phase]!;

/** For `waitsFor`: the read models of all kinds, or of those that have these commands. */
export const readModelsOfKinds = (commands?: CommandTarget) => (): WaitsFor =>
  kinds()
    .filter(({ targets }) => !commands || targets.includes(commands))
    .flatMap(({ type }) => getEntityQuery(type).waitsFor);
