package web

import "serasi/node/web/ui"

// Setting says the present state of a line in settingLines that leads to a page of this section.
func (c *Section) Setting(href string, state func(Visit) (ui.Setting, error)) {
	c.adds = append(c.adds, func(s *Site) {
		s.setting(href, func(v *visit) (ui.Setting, error) {
			return state(Visit{Ctx: v.ctx, By: v.by, Lang: v.display.Lang, Balai: v.cfg.Balai, v: v})
		})
	})
}

func (s *Site) setting(href string, state func(*visit) (ui.Setting, error)) { s.settings[href] = state }

func (s *Site) liveState(tell func(*visit, string) (string, error)) { s.tellLive = tell }
