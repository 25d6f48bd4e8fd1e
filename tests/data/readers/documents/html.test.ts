// HTML is read as a browser shows it, but for what only looks like a tag.

import { encode } from 'iconv-lite';
import { expect, it } from 'vitest';

import { textOfHtml } from '../../../../src-enclave/data/readers/documents/html-text.ts';
import { shownOfMarkup } from '../../../../src-enclave/data/readers/documents/marked-up-text.ts';
import { letterReader, told } from './letter.ts';

const read = letterReader();

it.each([
  ['<p>a</p><p>b</p>', ['a\nb']],
  ['', ['']],
  ['<table><tr><td><p>a</p><td> <td>b <tr><th>c<td><table><tr><td>4<td>12</table></table>d', ['a\t\tb\nc\n4\t12\nd']],
  ['<p>Anna\nWeber</p><pre>a\nb</pre>c\nd<br>e', ['Anna Weber\na\nb\nc\nd\ne']],
  ['<!DOCTYPE html><title>t</title>a<!-- <p>x</p> -->b<SCRIPT>if (a<b) y</SCRIPT >c<![CDATA[<5]]>', ['abc<5']],
  ['<p title="a>b" nowrap>c<o:p></o:p></p>', ['c']],
  [
    'Bego&ntilde;a&rsquo;s TNF-&alpha; 3 &times; &#181;g &#x2265; &#150; 37&degC &unknown; signs&parameters',
    ['Begoña’s TNF-α 3 × µg ≥ – 37°C &unknown; signs&parameters'],
  ],
  ['Troponin <LOD, no infarction.<br>Home.', ['Troponin <LOD, no infarction.\nHome.']],
  [
    'left<right, absent.<br>a<b and c>d, <normal> p<a with n=12, q>1 < 2',
    ['left<right, absent.\na<b and c>d, <normal> p<a with n=12, q>1 < 2'],
  ],
  [
    '10<sup>5</sup>, SO<sub>4</sub><sup>2-</sup>, 10<span style="vertical-align: super">9</span>, T<sub>max</sub>',
    ['10⁵, SO₄²⁻, 10⁹, Tmax'],
  ],
  ['<style>sup { vertical-align: baseline; top: -1em }</style>10<sup>5</sup>', ['10⁵']],
  ['5 <font face="Symbol">m</font>g <span style="font-family:&quot;Wingdings&quot;,serif">&thorn;</span>', ['5 µg ☑']],
  [
    'Take <del>60</del><s>40</s><span style="text-decoration:line-through">30</span><ins>20</ins>',
    ['Take 20', 'hidden-text'],
  ],
  ['<p hidden>a<p>b<div style="DISPLAY: none"><div>c</div>d</div>e', ['b\ne', 'hidden-text']],
  [
    '<style><!-- .a, div #b { display: none } p.c { display: inline } @media print { .d { display: none } } --></style>' +
      '<i class="x a">1</i><i id=b>2</i><div><i id=b>3</i></div><p class="a c">4</p><i class=d>5</i>',
    ['2\n4\n5', 'hidden-text'],
  ],
  ['<style>i:first-child { display: none }</style><i>a</i>', ['a', 'parts-left-out']],
  [
    '<input type=checkbox>yes<input type="radio" checked>no <input value="12"><input type=hidden value=x> <select><option>clear<option selected>involved</select>',
    ['☐ yes ☒ no 12 involved'],
  ],
  ['<ol start=3><li>a<ul><li>b</ul><li>c</ol>', ['3. a\nb\n4. c']],
  ['<math><msup><mn>10</mn><mn>9</mn></msup><mfrac><mn>1</mn><mn>2</mn></mfrac></math>', ['10⁹ 1/2']],
  ['a<img src="x.png"><iframe src="y"></iframe>', ['a', 'parts-left-out', 'pictures']],
  ['a<!-- b', ['a', 'text-cut']],
])('reads %j', (markup, wanted) => {
  expect(told(textOfHtml(markup))).toEqual(wanted);
});

it.each([
  ['80 x 10<sup>9</sup>/l', '80 x 10⁹/l'],
  ['Ib&aacute;&ntilde;ez,  &lt;5\n\nO&#39;Neil', "Ibáñez,  <5\n\nO'Neil"],
  ['&lt;p&gt;Knee &amp;amp; hip&lt;/p&gt;', 'Knee & hip'],
  ['CRP <5, a<b, A&E; R&D; <name>', undefined],
])('reads the cell %j as %j', (cell, text) => {
  expect(shownOfMarkup(cell)?.text).toBe(text);
});

it.each([
  ['iso-8859-2', 'Ból głowy, ślad'],
  ['gb2312', '患者'],
  ['koi8-r', 'Боль'],
])('reads a page that declares the encoding %s', async (charset, text) => {
  expect(await read(encode(`<meta charset="${charset}"><p>${text}</p>`, charset), '.html')).toEqual([text]);
});

it.each(['<', '<!--', '<p', '&#', '<script>', '< ', '<a><!--', '<a b="', '<b>', '</b>', '<td>', '<!a', '<x>'])(
  'finishes on 100,000 repetitions of %j',
  (piece) => {
    expect(textOfHtml(`Knee ${piece.repeat(100_000)}`).text).toMatch(/^Knee/);
  },
);
