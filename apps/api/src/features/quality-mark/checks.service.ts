import { Inject, Injectable } from '@nestjs/common';
import { licenceAt, startOfDate } from '@jointly/domain';
import { clockTolerance, earliest, instant, later, localDay, orThrow, type Instant } from '@jointly/kernel';
import type { AllReadModels } from '@jointly/installation';
import { isBareDate } from '../../core/graphql/types/scalars';
import { Fault } from '../../core/http/fault';
import { READ_MODELS } from '../../core/installation/tokens';

export const checkPath = '/marks';

/** The public information about a licence, by the code that is printed on products. */
@Injectable()
export class MarkChecks {
  constructor(@Inject(READ_MODELS) private readonly models: AllReadModels) {}

  /**
   * Returns the licence as it is now, or as it was at the time `at`.
   * @param isForPage whether a day in `at` begins in the association's time zone. For programs, it begins in UTC.
   * @throws Fault if there was no such licence, or if `at` is no time in the past
   */
  async read(code: string, at: unknown, isForPage: boolean) {
    const { models } = this;
    const now = models.clock.now();
    // People may type the code with blanks, hyphens or small letters.
    const plainCode = code.replaceAll(/[\s-]/g, '').toUpperCase();
    const holder = await models.acrossAssociations.markHolderByCode(plainCode);
    const settings = holder && (await models.of(holder.association).directory.association());
    const timeZone = settings?.timeZone ?? 'UTC';
    const time = at === undefined ? now : parsePastTime(at, now, isForPage ? timeZone : 'UTC');
    const licence = holder && settings && licenceAt(holder.licences, time);
    if (!licence)
      throw new Fault(
        'NOT_FOUND',
        'There is no licence with this code, or there was none at that time. Check both.',
        404,
      );
    const { association, markId, enterpriseId } = holder;
    const { directory, qualityMarks } = models.of(association);
    const { name: givenBy } = settings;
    const [mark] = await qualityMarks.marksById([markId]);
    const [enterprise] = await directory.enterprisesById([enterpriseId]);
    const { standing, products, decidedAt, endsAt, criteriaVersion } = licence;
    const { title, criteria } = orThrow(mark, 'the mark of a licence');
    const { requirements } = orThrow(criteria[criteriaVersion - 1], 'the criteria of a licence');
    // A member that got the licence by mistake is not named in public.
    const name = enterprise && standing !== 'WITHDRAWN' ? models.name(enterprise.name) : null;
    const times = { decidedAt, endsAt, at: time, timeZone };
    return { mark: title, givenBy, requirements, holder: name, standing, products, ...times };
  }
}

/**
 * Reads a time that must not be in the future. A time that is only slightly ahead, as from a fast clock, counts as now.
 * @throws Fault
 */
function parsePastTime(at: unknown, now: Instant, timeZone: string): Instant {
  try {
    const text = String(at);
    const time = isBareDate(text) ? startOfDate(text, timeZone) : instant(text);
    if (time <= later(now, clockTolerance)) return earliest(time, now);
  } catch {
    // An unreadable time gets the same answer as a future one.
  }
  const message = `\`at\` has to be a date or time in the past, such as 2026-03-01. It is now ${localDay(now, timeZone)} on the server.`;
  throw new Fault('BAD_REQUEST', message, 400);
}
