// A record is no promise, so it adds no trust.
import { mapAsync, noop } from 'es-toolkit';
import { ConfirmRecordedAction } from '@jointly/domain';
import { daysAfter, type EnterpriseId } from '@jointly/kernel';
import { listEvents } from '../../deeds/records';
import { addUpResultLines, withFigures } from '../../figures';
import { members } from '../../founding';
import type { Play } from '../../play';
import { requireSame } from '../law';
import { asRecord } from './as-record';
import type { Case } from './cases';
import { beginCase, finishCase, playCase } from './playing';

/**
 * Members are trusted as if nothing had happened, even if they confirm their rows and pay at once. An unpaid bill counts
 * as overdue, like dues, if its member has confirmed or was told over 90 days ago. Here all but the first member confirm.
 */
export async function requireNoTrust(papers: Case): Promise<void> {
  const confirming = papers.rows.slice(1).map(({ enterpriseId }) => enterpriseId);
  const recorded = beginCase(papers, asRecord[papers.kind]);
  recorded.step('members confirm', (play) => confirmRows(play, confirming));
  const toldAt = listEvents(recorded.world, 'JointActionRecorded')[0]!.recordedAt;
  const shown = await readTrust(finishCase(papers, recorded));
  const counted =
    recorded.now > daysAfter(toldAt, 90) ? papers.rows.map(({ enterpriseId }) => enterpriseId) : confirming;
  const debtors = papers.bills === 'paid' || papers.kind === 'SALE' ? [] : counted;
  const idle = await readTrust(playCase(papers, noop));
  const reliability = idle.reliability.map((figure) => ({ ...figure, overdue: debtors.includes(figure.id) ? 1 : 0 }));
  requireSame('The trust after a record', shown, { ...idle, reliability }, recorded);
}

function confirmRows(play: Play, confirming: readonly EnterpriseId[]): void {
  for (const { data } of listEvents(play.world, 'JointActionRecorded'))
    for (const enterpriseId of confirming)
      play.member(ConfirmRecordedAction, { recordId: data.recordId, enterpriseId });
}

const readTrust = ({ world }: Play) =>
  withFigures(world, async ({ results, indicators }) => ({
    kept: addUpResultLines(await results.lines()).kept,
    reliability: await mapAsync(members, async (id) => ({ ...(await indicators.reliability(id)).figure, id })),
  }));
