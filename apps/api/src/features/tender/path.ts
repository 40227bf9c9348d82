/** The page on which a supplier bids. Two people each send it this path with one half of its code, and it needs both. */
export const bidPath = '/enter/bid/:invitedBy/:purchase/:half';
