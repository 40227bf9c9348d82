# One server: `docker build -t jointly .`, then `docker run -p 4000:4000 -v jointly-data:/data jointly`.
FROM node:26-bookworm AS build
WORKDIR /jointly
COPY package.json package-lock.json ./
# The package's own script would build it, and its sources are not there yet.
RUN npm ci --ignore-scripts
COPY .browserslistrc .swcrc ./
COPY scripts scripts
COPY apps apps
COPY libs libs
RUN npm run --silent build && npm prune --omit=dev

FROM node:26-bookworm-slim
ENV NODE_ENV=production JOINTLY_HOST=0.0.0.0 JOINTLY_DATA_DIR=/data
# Docker logs what a terminal shows, and the setup link gives away an empty server.
ENV JOINTLY_SETUP_LINK=off
WORKDIR /jointly
COPY --from=build /jointly/package.json ./
COPY --from=build /jointly/node_modules node_modules
COPY --from=build /jointly/dist dist
# GraphiQL makes its tabs from these examples, and `jointly demo` sends one of them.
COPY docs/examples docs/examples
RUN ln -s /jointly/dist/apps/cli/src/main.js /usr/local/bin/jointly
# The code belongs to root and the server runs as somebody else: it can change its data and backups, and nothing besides.
RUN install -d -o node -g node -m 0700 /data /backups
USER node
VOLUME /data
EXPOSE 4000
# A server is not ready while it prepares its read models, which takes minutes on a long log.
HEALTHCHECK --interval=10s --timeout=5s --start-period=1h \
  CMD ["node", "-e", "fetch('http://127.0.0.1:4000/health/ready').then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))"]
CMD ["node", "--max-old-space-size=768", "--max-semi-space-size=32", "--no-allocation-site-pretenuring", "dist/apps/api/src/main.js"]
