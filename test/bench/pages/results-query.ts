// The heaviest question that a program may ask about results: a year with all its groupings.
export const resultsQuery = `
  {
    results {
      total { ...Row }
      byMonth { startsAt ...Row }
      byKind { kind ...Row }
      byAction { action { id } ...Row }
      byMember { enterprise { id } ...Row }
    }
  }
  fragment Row on ResultRow {
    saved { amount currency }
    membersSaved { amount currency }
    costAlone { amount currency }
    costTogether { amount currency }
    participants { k n value }
    actions
    kept { k n value }
    account { billed { amount currency } unpaid { amount currency } }
  }
`;
