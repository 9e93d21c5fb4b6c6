// The event stream of the node. The browser reconnects by itself and sends the id of the last event.
import { connection, heard, onRecord, onSilence, onStatus } from './state';
import type { LiveRecord, Status } from './status';

const SILENCE = 3000; // ms; a live node sends an event each second
const PATIENCE = 10_000; // ms; a machine that has lost its power closes no connection

export function listen(): void {
  let opened = 0;
  let events = open();

  function open(): EventSource {
    opened = Date.now();
    const made = new EventSource('events');
    made.addEventListener('status', (event: MessageEvent<string>) => {
      onStatus(JSON.parse(event.data) as Status);
    });
    made.addEventListener('record', (event: MessageEvent<string>) => {
      onRecord(event.lastEventId, JSON.parse(event.data) as LiveRecord);
    });
    made.addEventListener('error', () => onSilence('lost'));
    return made;
  }

  setInterval(() => {
    if (Date.now() - Math.max(heard.value, opened) > PATIENCE) events.close();
    if (events.readyState === EventSource.CLOSED) events = open(); // it also gives up when it is answered otherwise
    if (connection.value === 'lost') onSilence('lost');
    else if (Date.now() - heard.value > SILENCE) onSilence('silent');
  }, 1000);
}
