// The ids of facts follow from the events that state them, so that a later fact can supersede an earlier one.

/** The id of what `event` states about `subject`, and of what the `earlier` event stated about it, if there is one. */
export const factIds = (subject: string, event: string, earlier?: string) => ({
  id: `${event}/${subject}`,
  ...(earlier !== undefined && { supersedes: `${earlier}/${subject}` }),
});
