import {createContext, useContext} from 'react';
import {getGlyphs, type Glyphs} from './glyphs.ts';

const GlyphContext = createContext<Glyphs>(getGlyphs(true));

export const GlyphProvider = GlyphContext.Provider;

export const useGlyphs = (): Glyphs => useContext(GlyphContext);
