import type { Service } from './compose/model.ts';
import type { Link } from './runtime.ts';

/** A link found in a service's environment: `from` calls `to` at this container port. */
export interface NamedLink {
  from: string;
  to: string;
  port: number;
}

/** What a service's links depend on. */
type Linked = Pick<Service, 'name' | 'environment'>;

const SERVICE_URL = /http:\/\/([a-z0-9][a-z0-9_-]*):(\d+)/g;

/** The directed links of a stack: every `http://<service>:<port>` in a service's environment. */
export function findLinks(model: { services: readonly Linked[] }): NamedLink[] {
  const names = new Set(model.services.map((service) => service.name));
  const links = new Map<string, NamedLink>();
  for (const service of model.services) {
    for (const value of Object.values(service.environment)) {
      for (const [, to = '', port] of value.matchAll(SERVICE_URL)) {
        if (names.has(to) && to !== service.name) {
          links.set(`${service.name} ${to}`, { from: service.name, to, port: Number(port) });
        }
      }
    }
  }
  return [...links.values()];
}

/**
 * A service as dsc starts it: it prints its full trace, and every URL of another service is replaced by the proxy's
 * listener for that link.
 */
export function instrumented<S extends Linked>(service: S, links: Link[]): S {
  const urls = new Map(links.filter((link) => link.from === service.name).map((link) => [link.to, link.url]));
  const environment: Record<string, string> = { TRACE: 'json' };
  for (const [name, value] of Object.entries(service.environment)) {
    environment[name] = value.replaceAll(SERVICE_URL, (direct, to: string) => urls.get(to) ?? direct);
  }
  return { ...service, environment };
}
