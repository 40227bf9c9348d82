// The auditor's table of what was paid or credited to officers' firms, and to parties in which an officer has an
// interest. The columns split each sum by its proof: money that moved, only a paper, or only the officers' word.
import { Table } from '../../components';
import { unlessZero } from '../../parts/money/amounts';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit } from '../../visit';
import { linkToLines, type Totals } from './review-totals';

export function ReviewGains({ of: totals, isPrinted = false }: { readonly of: Totals; readonly isPrinted?: boolean }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const title = t('review.gains.title');
  return (
    <Table
      id="gains"
      {...(isPrinted ? { name: title, isBare: true } : { title, note: t('review.gains.help') })}
      rows={totals.gains}
      pageSize={Infinity}
      empty={false}
      columns={{
        name: {
          label: t('common.name'),
          value: ({ party }) => format.name(party),
          ...(!isPrinted && { href: ({ party }: Totals['gains'][number]) => linkToLines(visit, party.id) }),
          note: ({ officers, markedCount: count }) =>
            joinWithDots(
              t('review.gains.officers', { names: format.list(officers.map(format.name)), count: officers.length }),
              count > 0 && t('review.markedCount', { count }),
            ),
        },
        money: { label: t('review.backing.MONEY'), value: ({ byMoney }) => unlessZero(byMoney) },
        paper: { label: t('review.backing.PAPER'), value: ({ byPaper }) => unlessZero(byPaper) },
        word: { label: t('review.backing.WORD'), value: ({ byWord }) => unlessZero(byWord) },
      }}
    />
  );
}
