// The old values of a waiting change that no state keeps. They come from the read models.
import type { Values } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { JsonObject, RecordedEvent } from '@jointly/kernel';

type FindValues = (said: JsonObject, models: ReadModels) => Promise<Values>;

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

/** Empty for every other proposal. */
export const findFormerValues = async ({ data }: RecordedEvent, models: ReadModels): Promise<Values> =>
  (await findersByCommand[data['command'] as string]?.(data['said'] as JsonObject, models)) ?? {};
