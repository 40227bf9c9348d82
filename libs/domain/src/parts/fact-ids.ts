// A fact is what an event means for participation, savings or reliability. Its id is built from the event and from the
// subject that it is about. So a later event can work out the id of an earlier fact, and supersede that fact.

/** Builds the `id` of a new fact. If an `earlier` event is given, `supersedes` is the id of that event's fact. */
export const factIds = (subject: string, event: string, earlier?: string) => ({
  id: `${event}/${subject}`,
  ...(earlier !== undefined && { supersedes: `${earlier}/${subject}` }),
});
