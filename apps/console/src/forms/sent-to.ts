/** Redirects the browser after a form was sent. The next page can then be reloaded without sending the form again. */
export const redirectTo = (location: string, headers: HeadersInit = {}): Response =>
  new Response(null, { status: 303, headers: { location, ...headers } });
