import { graphql } from '../../api/graphql';

/**
 * One week in the calendar of shared equipment. Each day has its start and end (`span`), its opening hours (`open`),
 * the times that can still be booked (`free`, and `freePieces` with the number of pieces), and what takes up the others
 * (`entries`).
 */
export const weekFields = graphql(`
  fragment WeekFields on CalendarWeek {
    days {
      span {
        start
        end
      }
      open {
        start
        end
      }
      free {
        start
        end
      }
      freePieces {
        start
        end
        pieces
      }
      entries {
        of
        start
        end
      }
    }
  }
`);
