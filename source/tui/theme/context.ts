import {createContext, useContext} from 'react';
import {glyphsFor, type Glyphs} from './glyphs.ts';

const GlyphContext = createContext<Glyphs>(glyphsFor(true));

export const GlyphProvider = GlyphContext.Provider;

export const useGlyphs = (): Glyphs => useContext(GlyphContext);
