package web

import "serasi/node/web/ui"

// Setting says the present state of a line in settingLines that leads to a page of this section.
func (c *Section) Setting(href string, state func(Visit) (ui.Setting, error)) {
	if c.settings == nil {
		c.settings = map[string]func(Visit) (ui.Setting, error){}
	}
	c.settings[href] = state
}

// stateInSection is the state of a setting that a Section knows.
func stateInSection(href string) func(*visit) (ui.Setting, error) {
	return func(v *visit) (ui.Setting, error) {
		for _, c := range v.cfg.Sections {
			if state := c.settings[href]; state != nil {
				return state(Visit{Ctx: v.ctx, By: v.by, Lang: v.display.Lang, Balai: v.cfg.Balai, v: v})
			}
		}
		return ui.Setting{State: v.t("settings.none")}, nil
	}
}
