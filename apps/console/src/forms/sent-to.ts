/** The answer after a form. The next page can be reloaded without sending the form again. */
export const sentTo = (location: string, headers: HeadersInit = {}): Response =>
  new Response(null, { status: 303, headers: { location, ...headers } });
