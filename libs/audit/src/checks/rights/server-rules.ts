// For some commands, the server chooses the actor, and their own rules trust it. An audit can't, so it adds these rules.
import { personStream, refusal, type PersonState, type PersonLookups } from '@jointly/domain';
import { lookUpFurther, platform, systemActor } from '@jointly/kernel';
import type { LoggedCommand } from './logged-command';
import type { Rule } from './replay';

const onlyBy =
  (who: string, isAllowed: (...situation: Parameters<Rule>) => boolean): Rule =>
  (...situation) =>
    isAllowed(...situation) ? undefined : refusal('NOT_PERMITTED', { who });

const rulesByCommand: Readonly<Record<string, readonly Rule[]>> = {
  CreateAssociation: [onlyBy('a coordinator', (_command, state) => (state as { status: string }).status === 'ABSENT')],
  // The system enters only operators.
  RegisterPerson: [onlyBy('a person', ({ actor, association }) => actor !== systemActor || association === platform)],
  LinkIdentity: [
    onlyBy('the person who recorded the login', ({ actor }, _state, known) => {
      const { login } = (known as PersonLookups).person.state;
      // The system links a corrected login once it is confirmed.
      return actor === login?.by || (actor === systemActor && (!login || login.isConfirmed === true));
    }),
  ],
};

/** Earlier releases recorded net assets in the name of whoever sent a request that needed them. */
const mayNoteNetAssets = (hasFormerRights: boolean) =>
  onlyBy('the system', ({ actor, association }, _state, known) => {
    if (actor === systemActor) return true;
    const { person } = lookUpFurther<PersonState>(known, { person: personStream(association, actor) });
    return hasFormerRights && person?.state.status !== 'ABSENT';
  });

export function listServerRules({
  definition: { type },
  events: [event],
  hasFormerRights,
}: LoggedCommand): readonly Rule[] {
  if (type === 'NoteNetAssets') return [mayNoteNetAssets(hasFormerRights)];
  if (['SignIn', 'GiveOwnSignInCode', 'AddDevice'].includes(type))
    return [onlyBy('the person that it is about', ({ actor }) => actor === event.data['personId'])];
  return rulesByCommand[type] ?? [];
}
