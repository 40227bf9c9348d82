// A proposed change is shown with the values that it would replace. Most old values come from the state of the changed
// thing. For the commands in this file, the state does not keep them, so they are read from the read models.
import type { Values } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { JsonObject, RecordedEvent } from '@jointly/kernel';

type FindValues = (input: JsonObject, models: ReadModels) => Promise<Values>;

const findersByCommand: Readonly<Partial<Record<string, FindValues>>> = {
  async EditMarkRequirements({ markId, criteriaVersion }, { qualityMarks }) {
    const [mark] = await qualityMarks.marksById([markId as string]);
    return { requirements: mark?.criteria.find(({ version }) => version === criteriaVersion)?.requirements };
  },
  async ReclassifyEnterprise({ enterpriseId }, { directory }) {
    const [enterprise] = await directory.enterprisesById([enterpriseId as string]);
    return { size: enterprise?.size };
  },
};

/** The values that a proposed change would replace. Empty unless its command is one of those above. */
export async function findFormerValues({ data }: RecordedEvent, models: ReadModels): Promise<Values> {
  const findValues = findersByCommand[data['command'] as string];
  // `said` is the input of the command that waits for approval.
  return findValues ? findValues(data['said'] as JsonObject, models) : {};
}
