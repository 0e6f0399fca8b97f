"""The page that presents the optional tools, and switches them on and off."""

from django import forms
from django.contrib import messages
from django.http import HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.commons.moderation.views import situation_context
from boucle.commons.plugins.registry import Tool
from boucle.during.crisis.workspace.menu import KEEP_MAIN_MENU
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.counts import count_together
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.core.shortcuts import or_404
from boucle.site.registry import staff_menu, tools
from boucle.site.setup import actions as setup_actions


class SwitchForm(ButtonForm):
    tool = forms.SlugField()
    is_on = forms.BooleanField()


@member_view("GET", "POST")
def tool_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List the optional tools. POST adds one to the territory's menu, or takes it out."""
    territory, _user = situation_context.require_coordinator(request, slug)
    offered = tools.get_tools().values()
    if request.method == "POST":
        data = SwitchForm.parse(request)
        tool = or_404(next((each for each in offered if data["tool"] in each.keys), None))
        setup_actions.switch_tool(territory=territory, tool=tool, is_on=data["is_on"])
        if data["is_on"]:
            messages.success(request, _format_added(tool))
        return redirect(request.path)
    counts = count_together(tools.select_records(offered, [territory.pk]))
    holding_data = {tool for tool in offered if tools.holds_data(tool, counts)}
    switched_on = {tool for tool in offered if tool.is_on(territory)}
    context = {
        "methods": [(each, reverse(each.route, args=[slug]) + each.query) for each in tools.list_methods()],
        "unused": [tool for tool in offered if tool not in holding_data and tool not in switched_on],
        "used": [
            (tool, reverse(tool.route, args=[slug]) + KEEP_MAIN_MENU, tool in holding_data)
            for tool in offered
            if tool in holding_data or tool in switched_on
        ],
    }
    return render(request, "site/tools.html", context)


def _format_added(tool: Tool) -> str:
    group = next(each for each in staff_menu.list_groups() if any(item.tool is tool for item in each.items))
    if group.label == tool.label:
        return _("“%(tool)s” is now in the menu.") % {"tool": tool.label}
    return _("“%(tool)s” is now in the menu, under “%(group)s”.") % {"tool": tool.label, "group": group.label}
