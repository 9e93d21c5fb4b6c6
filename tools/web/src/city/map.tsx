// The map of a city at one moment, for reports and for the live page. Lamps have letters beside their colours.
import type { ComponentChildren } from 'preact';
import './map.css';
import { ahead, shortName, type CityView, type Crossing, type Point } from './streets';

const BLOCK = 100; // units of the picture; north is up
const xy = ([east, north]: Point): string => `${(east * BLOCK).toFixed(1)},${(-north * BLOCK).toFixed(1)}`;

/** `followed`: the names of the car, ambulance and hospital that stand out. */
export function CityMap({ city, followed = [] }: { city: CityView; followed?: string[] }) {
  const { streets: { columns, rows }, crossings, cars, hospitals, ambulances } = city;
  const line = (from: Point, to: Point) => `M${xy(from)}L${xy(to)}`;
  const roads = [
    ...Array.from({ length: rows }, (_, y) => line([-1, y], [columns, y])),
    ...Array.from({ length: columns }, (_, x) => line([x, -1], [x, columns])),
  ];
  const box = [-0.5, 0.5 - columns, columns, columns].map((blocks) => blocks * BLOCK);
  const thing = (sort: string, name: string, at: Point, label: string, shape: ComponentChildren) => (
    <g key={sort + name} class={`thing ${sort}`} data-name={shortName(name)} transform={`translate(${xy(at)})`}>
      <g transform={`scale(${Math.sqrt(columns / 3)})`}>
        {followed.includes(name) && <circle class="followed" r="15" />}
        {shape}
        <text class="name" y={sort === 'ambulance' ? -11 : 20}>{shortName(label)}</text>
      </g>
    </g>
  );
  return (
    <figure class="map">
      <svg viewBox={box.join(' ')} role="group" aria-label="Map of the city">
        <path class="road" d={roads.join('')} />
        {ambulances.map(({ name, drive }) => (
          <polyline key={name} class={drive.corridor ? 'corridor' : 'route'} points={ahead(drive).map(xy).join(' ')} />
        ))}
        {crossings.map((one) => <Lamps key={one.intersection} crossing={one} columns={columns} />)}
        {hospitals.map(({ name, at, patients }) => thing('hospital', name, at, `${name} · ${patients}`, <Hospital />))}
        {cars.map(({ name, at, crashed }) => thing('car', name, at, crashed ? name : '', <Car crashed={crashed} />))}
        {ambulances.map(({ name, drive }) => thing('ambulance', name, ahead(drive)[0]!, name, <Ambulance />))}
      </svg>
      {ambulances.length > 0 && <Key />}
    </figure>
  );
}

const Hospital = () => <path class="house" d="M-9-9H9V9H-9ZM-4-5V5M4-5V5M-4 0H4" />;
const Ambulance = () => <path class="van" d="M-10-6H6L10-1V6H-10ZM-5 0H2M-1.5-3.5V3.5" />;
const Car = ({ crashed }: { crashed: boolean }) =>
  crashed ? (
    <path class="wreck" d="M0-11 3-4 10-6 6 0 11 6 3 5 0 11-3 5-10 7-6 0-10-6-3-4Z" />
  ) : (
    <path class="parked" d="M-7 3V-1L-4-1-2-4H3L5-1H7V3Z" />
  );

function Key() {
  const signs = {
    'crash': <Car crashed />,
    'car': <Car crashed={false} />,
    'ambulance': <Ambulance />,
    'hospital · admitted': <Hospital />,
    'route': <path class="route" d="M-12 0H12" />,
    'corridor': <path class="corridor" d="M-12 0H12" />,
  };
  return (
    <figcaption>
      {Object.entries(signs).map(([text, sign]) => (
        <span key={text}><svg viewBox="-12 -12 24 24" aria-hidden="true">{sign}</svg> {text}</span>
      ))}
    </figcaption>
  );
}

function Lamps({ crossing: { intersection, lamps }, columns }: { crossing: Crossing; columns: number }) {
  const at: Point = [(intersection - 1) % columns, Math.floor((intersection - 1) / columns)];
  const said = lamps.map(({ approach, colour }) => `${approach} ${colour?.toLowerCase() ?? 'unknown'}`).join(', ');
  return (
    <g transform={`translate(${xy(at)})`} role="img" aria-label={`Intersection ${intersection}: ${said}`}>
      <text dy="0.36em">{intersection}</text>
      {lamps.map(({ approach, colour }, i) => {
        const angle = (2 * Math.PI * i) / lamps.length;
        const place = xy([0.16 * Math.sin(angle), 0.16 * Math.cos(angle)]);
        return (
          <g key={approach} class={`lamp ${colour ?? 'unknown'}`} transform={`translate(${place})`}>
            <circle r="6.5" />
            <text dy="0.36em">{colour?.[0] ?? '?'}</text>
          </g>
        );
      })}
    </g>
  );
}
