/** A link that is built with `linkAs(noFirm, …)` names no firm to act for, so the person sees the page as an officer. */
export const noFirm = undefined;
